package io.claudeflow.swarm.kit.outbound;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.config.ConfigException;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.pki.CertificateSigner;
import io.claudeflow.swarm.kit.pki.Subject;
import io.claudeflow.swarm.kit.transfer.HttpTransfer;
import io.claudeflow.swarm.kit.transfer.S3Storage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Servers with a private CA, under names that only the proxy can resolve. The proxy wants a password. */
@ExtendWith(VertxExtension.class)
class OutboundIT {
    private static final URI HUB = URI.create("https://hub.company.test/file");
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final Map<String, String> variables = new HashMap<>();

    @BeforeEach
    void start(Vertx vertx, @TempDir Path folder) throws IOException {
        var ca = CertificateSigner.authority("company", Instant.now(), Duration.ofDays(1));
        var certificate = CertificateSigner.issue(ca, Subject.server("all", List.of("*.company.test")), Instant.now(),
                Duration.ofDays(1));
        var server = vertx
                .createHttpServer(new HttpServerOptions().setSsl(true).setKeyCertOptions(certificate.options()))
                .requestHandler(request -> request.body()
                        .onSuccess(body -> answer(request, body.toString()))
                        .onFailure(Throwable::printStackTrace))
                .listen(0, "127.0.0.1")
                .await();
        var tunnels = vertx.createNetClient();
        var proxy = vertx.createHttpServer().requestHandler(request -> {
            if (!new HttpProxy("", 0, "me", "p@ss").authorization().equals(request.getHeader("Proxy-Authorization"))) {
                var _ = request.response()
                        .setStatusCode(407)
                        .putHeader("Proxy-Authenticate", "Basic realm=\"company\"")
                        .end();
                return;
            }
            var _ = tunnels.connect(server.actualPort(), "127.0.0.1")
                    .compose(inner -> request.toNetSocket()
                            .compose(outer -> Future.all(outer.pipeTo(inner), inner.pipeTo(outer))));
        }).listen(0, "127.0.0.1").await();
        variables.put("https_proxy", "me:p%40ss@127.0.0.1:" + proxy.actualPort());
        variables.put(Outbound.TRUSTED_CA, Files.writeString(folder.resolve("ca.crt"), ca.certificatePem()).toString());
        variables.put("AWS_WEB_IDENTITY_TOKEN_FILE", Files.writeString(folder.resolve("token"), "a.b+c\n").toString());
    }

    private void answer(HttpServerRequest request, String body) {
        var headers = request.headers();
        seen.add(headers.get("Host") + request.path() + " "
                + Objects.toString(headers.get("X-Amz-Security-Token"), headers.get("Authorization")) + body);
        var _ = switch (request.uri()) {
            case "/moved" -> request.response().setStatusCode(307).putHeader("Location", "/large").end();
            case "/large" ->
                request.response().setStatusCode(302).putHeader("Location", "https://cdn.company.test/file").end();
            case "/plain" ->
                request.response().setStatusCode(302).putHeader("Location", "http://cdn.company.test/file").end();
            case "/sts" -> request.response()
                    .end("<R><Credentials><AccessKeyId>a</AccessKeyId><SecretAccessKey>b</SecretAccessKey><SessionToken>session</SessionToken>"
                            + "<Expiration>" + Instant.now().plusSeconds(3_600) + "</Expiration></Credentials></R>");
            default -> request.response().end("content");
        };
    }

    private Outbound outbound() {
        var settings = Settings.of(variables);
        var outbound = Outbound.from(settings, Environment.of(variables));
        settings.check();
        return outbound;
    }

    @Test
    void theClientsOfVertxAndOfTheJdkGetThrough(Vertx vertx) throws Exception {
        var outbound = outbound();
        var client = vertx.createHttpClient(outbound.clientOptions());
        assertEquals("content",
                client.request(outbound.request(HUB.toString()))
                        .compose(request -> request.send().compose(HttpClientResponse::body))
                        .await()
                        .toString());

        var builder = HttpClient.newBuilder();
        outbound.configure(builder, HUB);
        try (var jdk = builder.build()) {
            assertEquals(
                    "content", jdk
                            .send(HttpRequest.newBuilder(HUB).header("Authorization", "Bearer key").build(),
                                    HttpResponse.BodyHandlers.ofString())
                            .body());
        }
        assertEquals("hub.company.test/file Bearer key", seen.getLast());
    }

    @Test
    void aTokenDoesNotFollowARedirectToAnotherServer() throws IOException {
        var http = new HttpTransfer(outbound());

        try (var in = http.get(HUB.resolve("/moved"), Map.of("Authorization", "token"))) {
            assertEquals("content", new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }

        assertEquals(
                List.of("hub.company.test/moved token", "hub.company.test/large token", "cdn.company.test/file null"),
                seen);
        assertFails("answers 302", () -> http.get(HUB.resolve("/plain"), Map.of()));
    }

    @Test
    void aWebIdentityIsExchangedOnceForTheKeysOfS3() throws IOException {
        variables.putAll(Map.of(S3Storage.REGION, "eu-west-1", S3Storage.ENDPOINT, "s3.company.test", "AWS_ROLE_ARN",
                "arn:role", "AWS_ENDPOINT_URL_STS", "https://sts.company.test/sts"));
        var s3 = Objects
                .requireNonNull(S3Storage.from(Settings.of(variables), Environment.of(variables), "", "storage"));

        s3.open("bucket/a").close();
        s3.put("bucket/b", new byte[0]);

        assertTrue(seen.getFirst().endsWith("&RoleArn=arn%3Arole&WebIdentityToken=a.b%2Bc"), seen::toString);
        assertEquals(List.of("s3.company.test/bucket/a session", "s3.company.test/bucket/b session"),
                seen.subList(1, seen.size()));
    }

    @Test
    void errorsNameTheFixAndNoPassword() {
        variables.remove(Outbound.TRUSTED_CA);
        assertFails("spec.network.trustedCa", () -> new HttpTransfer(outbound()).get(HUB, Map.of()));

        variables.put(Outbound.HTTPS_PROXY, "socks5://me:hidden@proxy");
        var problem = String.valueOf(assertThrows(ConfigException.class, this::outbound).getMessage());
        assertTrue(problem.contains("HTTPS_PROXY: has to be http://") && !problem.contains("hidden"), problem);
    }

    private static void assertFails(String words, Executable request) {
        var message = String.valueOf(assertThrows(IOException.class, request).getMessage());
        assertTrue(message.contains(words), message);
    }
}
