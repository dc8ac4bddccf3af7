package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the projected service account token, and reads it again after a second, because the kubelet renews it in place. */
public final class TokenFile {
    private static final Pattern EXPIRY = Pattern.compile("\"exp\":\\s*(\\d{1,12})");
    private static final long RENEWAL_POLL_MILLIS = 100;
    private static final Duration REUSE = Duration.ofSeconds(1);

    private final Vertx vertx;
    private final AwakeClock clock;
    private final Path file;
    private volatile @Nullable Reading last;

    private record Reading(String token, long nanos) {}

    public TokenFile(Vertx vertx, Path file) {
        this(vertx, file, AwakeClock.SYSTEM);
    }

    TokenFile(Vertx vertx, Path file, AwakeClock clock) {
        this.clock = clock;
        this.vertx = vertx;
        this.file = file;
    }

    /** If the token has expired while the machine slept, this waits some seconds for the kubelet to renew it. */
    public Future<String> read() {
        var known = last;
        if (known != null && !clock.wakingUp() && clock.nanos() - known.nanos() < REUSE.toNanos()) {
            return Future.succeededFuture(known.token());
        }
        return content().compose(token -> clock.wakingUp() && expired(token)
                ? vertx.timer(RENEWAL_POLL_MILLIS).compose(_ -> read())
                : Future.succeededFuture(token));
    }

    private static boolean expired(String token) {
        var parts = token.split("\\.", -1);
        try {
            var claims = parts.length == 3
                    ? new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8)
                    : "";
            var expiry = EXPIRY.matcher(claims);
            return expiry.find() && Long.parseLong(expiry.group(1)) <= Instant.now().getEpochSecond();
        } catch (IllegalArgumentException notBase64) {
            // The receiver says what is wrong with such a token.
            return false;
        }
    }

    private Future<String> content() {
        return vertx.fileSystem()
                .readFile(file.toString())
                .map(bytes -> bytes.toString().strip())
                .andThen(read -> last = read.succeeded() ? new Reading(read.result(), clock.nanos()) : null)
                .recover(cause -> Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                        "the token file " + file + " cannot be read; is the token's volume mounted?", cause)));
    }
}
