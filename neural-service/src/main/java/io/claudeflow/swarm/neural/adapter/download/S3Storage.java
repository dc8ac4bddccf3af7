package io.claudeflow.swarm.neural.adapter.download;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/**
 * An S3 service, addressed in path style. It uses no other credentials than those given, in particular not those of the node.
 *
 * @param credentials a mounted Secret, which is read for each request; null: anonymous
 */
public record S3Storage(String endpoint, String region, @Nullable Path credentials) {
    /** @param object {@code bucket/key} */
    URI uri(String object) {
        return URI.create((endpoint.contains("://") ? "" : "https://") + endpoint.replaceFirst("/+$", "") + "/"
                + SdkHttpUtils.urlEncodeIgnoreSlashes(object));
    }

    /** The headers that sign a GET. */
    Map<String, List<String>> headers(URI uri) throws IOException {
        if (credentials == null) {
            return Map.of();
        }
        var identity = AwsCredentialsIdentity.create(read(credentials, "accessKey"), read(credentials, "secretKey"));
        return AwsV4HttpSigner.create()
                .sign(request -> request.identity(identity)
                        .request(SdkHttpRequest.builder().method(SdkHttpMethod.GET).uri(uri).build())
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false))
                .request()
                .headers();
    }

    private static String read(Path secret, String key) throws IOException {
        if (!Files.exists(secret.resolve(key))) {
            throw new IOException("the Secret of spec.neural.storage.secretRef is missing, or has no key " + key);
        }
        return Files.readString(secret.resolve(key)).strip();
    }
}
