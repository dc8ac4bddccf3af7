package io.claudeflow.swarm.autoscaler.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.autoscaler.metric.Reading;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class PrometheusCredentialsIT {
    @Test
    void theSecretIsReadForEachQueryAndARefusalNamesItsStatus(Vertx vertx, @TempDir Path secret) throws IOException {
        var accepted = Set.of("Bearer right", "Basic YWRhOnB3");
        var server = vertx.createHttpServer().requestHandler(request -> {
            var _ = accepted.contains(String.valueOf(request.getHeader("Authorization")))
                    ? request.response().end("{\"data\": {\"resultType\": \"scalar\", \"result\": [0, \"7\"]}}")
                    : request.response().setStatusCode(401).end("Unauthorized");
        }).listen(0, "127.0.0.1").await();
        var queries = new PrometheusQueries(vertx, Outbound.DIRECT, new PrometheusCredentials(secret, "token"),
                (_, _) -> {});
        Supplier<Reading> read = () -> queries.read("http://127.0.0.1:" + server.actualPort(), "up").await();

        assertTrue(read.get() instanceof Reading.Missing(var why) && why.contains("has neither the key token"));
        Files.writeString(secret.resolve("username"), "ada");
        Files.writeString(secret.resolve("password"), "pw\n");
        assertEquals(new Reading.Value(7), read.get());
        Files.writeString(secret.resolve("token"), "wrong");
        assertTrue(read.get() instanceof Reading.Missing(var why) && why.contains("status 401"));
        Files.writeString(secret.resolve("token"), "right\n");
        assertEquals(new Reading.Value(7), read.get());
    }
}
