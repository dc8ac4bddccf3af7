package io.claudeflow.swarm.agent.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.time.AwakeClock;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class TokenFileTest {
    private static final String EXPIRED = token(Instant.now().minusSeconds(600));

    private final AtomicLong wall = new AtomicLong();
    private final AwakeClock clock = new AwakeClock(() -> 0, wall::get);

    @Test
    void afterASleepAnExpiredTokenIsNotUsedBeforeItsRenewal(Vertx vertx, @TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("token"), EXPIRED);
        wall.set(Duration.ofHours(8).toMillis());

        var read = new TokenFile(vertx, file, clock).read();
        Awaitility.await().during(Duration.ofMillis(300)).until(() -> !read.isComplete());
        var renewed = token(Instant.now().plusSeconds(600));
        Files.move(Files.writeString(folder.resolve("new"), renewed), file, StandardCopyOption.ATOMIC_MOVE);

        assertEquals(renewed, read.await());
    }

    @Test
    void withoutASleepTheReceiverJudgesAnExpiredToken(Vertx vertx, @TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("token"), EXPIRED);

        assertEquals(EXPIRED, new TokenFile(vertx, file, clock).read().await());
    }

    private static String token(Instant expiry) {
        var claims = "{\"exp\":" + expiry.getEpochSecond() + "}";
        return "header."
                + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(StandardCharsets.UTF_8))
                + ".signature";
    }
}
