package io.claudeflow.swarm.hivemind.leader.callers;

import java.time.Duration;
import java.time.Instant;

/** How long a stream may stay open after its token has expired; the same for agents and clients. */
public final class TokenExpiryGrace {
    private static final Duration GRACE = Duration.ofSeconds(60);

    private TokenExpiryGrace() {}

    /**
     * Whether the stream must be closed.
     *
     * @param expires when the token did, or will
     */
    public static boolean over(Instant expires, Instant now) {
        return now.isAfter(expires.plus(GRACE));
    }
}
