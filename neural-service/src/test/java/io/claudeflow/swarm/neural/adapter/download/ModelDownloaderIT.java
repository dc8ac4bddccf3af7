package io.claudeflow.swarm.neural.adapter.download;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.kit.transfer.S3Storage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.nio2blob.TransientNio2BlobStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

class ModelDownloaderIT {
    @Test
    void s3ChecksTheSignatureOfTheSecretAsItIsNow(@TempDir Path folder) throws Exception {
        var key = "team/größe 1+1.onnx";
        try (var blobs = new TransientNio2BlobStore()) {
            blobs.createContainer("models");
            blobs.putBlob(PutObjectRequest.builder().bucket("models").key(key).build(),
                    new ByteArrayInputStream(new byte[]{7}));
            var s3 = S3Proxy.builder()
                    .blobStore(blobs)
                    .endpoint(URI.create("http://127.0.0.1:0"))
                    .awsAuthentication(AuthenticationType.AWS_V4, "me", "secret")
                    .build();
            s3.start();
            try {
                var variables = Map.of(S3Storage.ENDPOINT, "http://127.0.0.1:" + s3.getPort() + "/", S3Storage.REGION,
                        "us-east-1", S3Storage.CREDENTIALS, folder.toString());
                var settings = Settings.of(variables);
                var downloader = new ModelDownloader(folder,
                        S3Storage.from(settings, Environment.of(variables), "", "spec.neural.storage"), Outbound.DIRECT,
                        ModelHub.from(settings));
                assertFails(downloader, key, "spec.neural.storage.secretRef is missing, or has no key accessKey");
                Files.writeString(folder.resolve("accessKey"), "me\n");
                Files.writeString(folder.resolve("secretKey"), "wrong");
                assertFails(downloader, key, "answers 403");
                assertFails(downloader, key, "(SignatureDoesNotMatch)");
                Files.writeString(folder.resolve("secretKey"), "secret");
                assertFails(downloader, "pattern-v1", "answers 404");
                try (var content = downloader.open("s3://models/" + key)) {
                    assertArrayEquals(new byte[]{7}, content.readAllBytes());
                }
            } finally {
                s3.stop();
            }
        }
    }

    private static void assertFails(ModelDownloader downloader, String key, String words) {
        var message = String
                .valueOf(assertThrows(IOException.class, () -> downloader.open("s3://models/" + key)).getMessage());
        assertTrue(message.contains(words), message);
    }

    @Test
    void aPathOnTheHubMayNameARevision() throws IOException {
        assertEquals("/a/b/resolve/v1.0/onnx/m%20n.onnx",
                ModelHub.from(Settings.of(Map.of())).file("a/b@v1.0/onnx/m n.onnx").getRawPath());
    }
}
