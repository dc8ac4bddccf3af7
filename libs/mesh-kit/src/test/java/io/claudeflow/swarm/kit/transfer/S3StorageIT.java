package io.claudeflow.swarm.kit.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server on loopback answers as a bucket with Object Lock, as Google Cloud Storage, and as the agent of EKS Pod Identity. */
class S3StorageIT {
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final String address = "http://127.0.0.1:" + server.getAddress().getPort();
    private final Map<String, String> variables = new HashMap<>(
            Map.of(S3Storage.REGION, "us-east-1", S3Storage.ENDPOINT, address));
    private final List<String> seen = new CopyOnWriteArrayList<>();

    S3StorageIT() throws IOException {
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private S3Storage storage() {
        return Objects.requireNonNull(S3Storage.from(Settings.of(variables), Environment.of(variables), "", "storage"));
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void everyObjectAndEveryPartIsSentWithItsChecksum(@TempDir Path folder) throws IOException {
        server.createContext("/locked", exchange -> {
            if (exchange.getRequestMethod().equals("PUT")) {
                seen.add(String.valueOf(exchange.getRequestHeaders().getFirst("Content-MD5")));
            }
            answer(exchange, 200, "<Result><UploadId>1</UploadId></Result>");
        });

        storage().put("locked/small", "abc".getBytes(StandardCharsets.UTF_8));
        storage().put("locked/large", Files.write(folder.resolve("large"), new byte[(16 << 20) + 1]));

        assertEquals(List.of("kAFQmDzST7DWlj99KOF/cg==", "LHq4Wokyg+mMkx6VEa3Rgg==", "k7iFrf4NoInN9jSQT9WfcQ=="), seen);
    }

    @Test
    void aMissingObjectCountsAsDeletedButAMissingBucketOrRightDoesNot() throws IOException {
        server.createContext("/bucket", exchange -> answer(exchange, 404, "<Error><Code>NoSuchKey</Code></Error>"));
        server.createContext("/misspelled",
                exchange -> answer(exchange, 404, "<Error><Code>NoSuchBucket</Code></Error>"));
        server.createContext("/foreign", exchange -> answer(exchange, 403, "<Error><Code>AccessDenied</Code></Error>"));

        storage().delete("bucket/gone");

        assertThrows(MissingFileException.class, () -> storage().open("bucket/gone"));
        assertThrows(IOException.class, () -> storage().delete("misspelled/gone"));
        assertThrows(IOException.class, () -> storage().delete("foreign/gone"));
    }

    @Test
    void theKeysOfAPodIdentityAreRenewedWithTheCurrentTokenShortlyBeforeTheyExpire(@TempDir Path folder)
            throws IOException {
        var token = folder.resolve("token");
        variables.put("AWS_CONTAINER_CREDENTIALS_FULL_URI", address + "/v1/credentials");
        variables.put("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", token.toString());
        server.createContext("/v1/credentials", exchange -> {
            var sent = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
            answer(exchange, sent.equals("unknown") ? 404 : 200,
                    """
                            {"AccessKeyId": "id", "SecretAccessKey": "secret", "Token": "for-%s", "AccountId": "1", "Expiration": "%s"}
                            """
                            .formatted(sent, Instant.now().plusSeconds(sent.equals("brief") ? 60 : 21_600)));
        });
        server.createContext("/bucket", exchange -> {
            seen.add(String.valueOf(exchange.getRequestHeaders().getFirst("X-Amz-Security-Token")));
            answer(exchange, 200, "");
        });
        var s3 = storage();

        Files.writeString(token, "unknown");
        var refusal = assertThrows(IOException.class, () -> s3.delete("bucket/a"));
        for (var text : List.of("brief", "lasting", "unused")) {
            Files.writeString(token, text + "\n");
            s3.delete("bucket/a");
        }

        assertTrue(String.valueOf(refusal.getMessage()).contains("EKS Pod Identity"), refusal::toString);
        assertEquals(List.of("for-brief", "for-lasting", "for-lasting"), seen);
    }
}
