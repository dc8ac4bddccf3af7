package io.claudeflow.swarm.kit.transfer;

import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.outbound.Outbound;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.utils.Md5Utils;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/**
 * An S3 service, addressed in path style. Objects are named {@code bucket/key}. It uses no other credentials than those given, in
 * particular not those of the node.
 */
public final class S3Storage {
    /** The ends of the names of a service's variables for it. */
    public static final String REGION = "S3_REGION";
    public static final String ENDPOINT = "S3_ENDPOINT";
    public static final String CREDENTIALS = "S3_CREDENTIALS";

    /** A part is held in memory while it is signed and sent. S3 takes 10,000 parts, so a file may have 156 GiB. */
    private static final int PART_BYTES = 16 << 20;

    private final HttpTransfer http;
    private final String endpoint;
    private final String region;
    /** Null: requests are anonymous. */
    private final @Nullable S3Credentials credentials;

    private S3Storage(HttpTransfer http, String endpoint, String region, @Nullable S3Credentials credentials) {
        this.http = http;
        this.endpoint = endpoint;
        this.region = region;
        this.credentials = credentials;
    }

    /**
     * Reads the variables with that prefix; null: there is no region among them.
     *
     * @param field of the SwarmCluster that describes the storage, for error messages
     */
    public static @Nullable S3Storage from(Settings settings, Environment environment, String prefix, String field) {
        var region = settings.text(prefix + REGION, "");
        var endpoint = settings.text(prefix + ENDPOINT, "https://s3." + region + ".amazonaws.com");
        var secret = settings.text(prefix + CREDENTIALS, "");
        if (region.isEmpty()) {
            return null;
        }
        var http = new HttpTransfer(Outbound.from(settings, environment));
        return new S3Storage(http, endpoint, region, secret.isEmpty()
                ? identity(settings, environment, region, http)
                : new SecretCredentials(field, environment.path(secret)));
    }

    /** In the order of the AWS SDKs; null: the pod has no identity. */
    private static @Nullable S3Credentials identity(Settings settings, Environment environment, String region,
            HttpTransfer http) {
        var web = WebIdentity.from(settings, environment, region, http);
        TemporaryCredentials.Issuer issuer = web == null ? PodIdentity.from(settings, environment) : web;
        return issuer == null ? null : new TemporaryCredentials(issuer);
    }

    /** Throws FileNotFoundException if the object is missing or forbidden. */
    public InputStream open(String object) throws IOException {
        return send(SdkHttpMethod.GET, object, "", null).getInputStream();
    }

    /** The length of an object. Throws as {@link #open} does. */
    public long size(String object) throws IOException {
        var response = send(SdkHttpMethod.HEAD, object, "", null);
        response.getInputStream().close();
        return response.getContentLengthLong();
    }

    /** The sizes of the objects whose names begin with {@code bucket/prefix}, by the rest of their names. */
    public Map<String, Long> list(String folder) throws IOException {
        var parts = folder.split("/", 2);
        var sizes = new HashMap<String, Long>();
        var next = "";
        do {
            var page = AwsXml
                    .read(send(SdkHttpMethod.GET, parts[0], "?list-type=2&prefix=" + SdkHttpUtils.urlEncode(parts[1])
                            + (next.isEmpty() ? "" : "&continuation-token=" + SdkHttpUtils.urlEncode(next)), null));
            var objects = page.getElementsByTagName("Contents");
            for (int at = 0; at < objects.getLength(); at++) {
                var object = (Element) objects.item(at);
                sizes.put(AwsXml.text(object, "Key").substring(parts[1].length()),
                        Long.valueOf(AwsXml.text(object, "Size")));
            }
            next = AwsXml.text(page, "NextContinuationToken");
        } while (!next.isEmpty());
        return sizes;
    }

    /** Succeeds also if there is no such object. */
    public void delete(String object) throws IOException {
        try {
            send(SdkHttpMethod.DELETE, object, "", null).getInputStream().close();
        } catch (MissingFileException _) {
            // Amazon S3 answers 204 for a missing object, but Google Cloud Storage answers 404.
        }
    }

    public void put(String object, byte[] content) throws IOException {
        send(SdkHttpMethod.PUT, object, "", content).getInputStream().close();
    }

    /** Uploads a file, a large one in parts. The object appears only when it is whole. */
    public void put(String object, Path file) throws IOException {
        if (Files.size(file) <= PART_BYTES) {
            put(object, Files.readAllBytes(file));
            return;
        }
        var upload = "uploadId="
                + SdkHttpUtils
                        .urlEncode(AwsXml.text(AwsXml.read(send(SdkHttpMethod.POST, object, "?uploads=", new byte[0])),
                                "UploadId"));
        try (var in = Files.newInputStream(file)) {
            var parts = new StringBuilder("<CompleteMultipartUpload>");
            for (long number = 1; (number - 1) * PART_BYTES < Files.size(file); number++) {
                var sent = send(SdkHttpMethod.PUT, object, "?partNumber=" + number + "&" + upload,
                        in.readNBytes(PART_BYTES));
                sent.getInputStream().close();
                parts.append("<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>".formatted(number,
                        sent.getHeaderField("ETag")));
            }
            parts.append("</CompleteMultipartUpload>");
            // S3 may answer 200 first, and report an error in the body.
            var error = AwsXml.text(AwsXml.read(send(SdkHttpMethod.POST, object, "?" + upload,
                    parts.toString().getBytes(StandardCharsets.UTF_8))), "Code");
            if (!error.isEmpty()) {
                throw new IOException("S3 does not join the parts of " + object + " (" + error + ")");
            }
        } catch (IOException e) {
            abort(object, upload, e);
            throw e;
        }
    }

    /** S3 would keep the parts, and charge for them. */
    private void abort(String object, String upload, IOException cause) {
        try {
            send(SdkHttpMethod.DELETE, object, "?" + upload, null).getInputStream().close();
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    private HttpURLConnection send(SdkHttpMethod method, String object, String query, byte @Nullable [] body)
            throws IOException {
        var uri = URI.create((endpoint.contains("://") ? "" : "https://") + endpoint.replaceFirst("/+$", "") + "/"
                + SdkHttpUtils.urlEncodeIgnoreSlashes(object) + query);
        // A bucket with Object Lock refuses uploads without a checksum. Not every S3 service knows the newer x-amz-checksum headers.
        var headers = method == SdkHttpMethod.PUT && body != null
                ? Map.of("Content-MD5", Md5Utils.md5AsBase64(body))
                : Map.<String, String>of();
        return http.send(method.name(), uri, signed(method, uri, headers, body), body);
    }

    private Map<String, String> signed(SdkHttpMethod method, URI uri, Map<String, String> headers,
            byte @Nullable [] body)
            throws IOException {
        if (credentials == null) {
            return headers;
        }
        var unsigned = SdkHttpRequest.builder().method(method).uri(uri);
        headers.forEach(unsigned::putHeader);
        var identity = credentials.current();
        return AwsV4HttpSigner.create()
                .sign(request -> request.identity(identity)
                        .request(unsigned.build())
                        .payload(body == null ? null : ContentStreamProvider.fromByteArrayUnsafe(body))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false))
                .request()
                .headers()
                .entrySet()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, header -> header.getValue().getFirst()));
    }
}
