package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges one-time codes for session tokens. A browser sends its token in a header, because a cookie would also go to every other port
 * of this machine. Any thread.
 */
final class Sessions {
    private static final int SECRET_BYTES = 24;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final List<String> tokens = new ArrayList<>();
    private String code = secret();

    /** The code that the next browser has to present. */
    synchronized String code() {
        return code;
    }

    /** Returns a new token, and replaces the code. Throws Unauthenticated. */
    synchronized String open(String presented) {
        if (!same(code, presented)) {
            throw new SwarmException(ErrorCode.UNAUTHENTICATED,
                    "This link has been used already. Open the last link that swarm console has printed.");
        }
        code = secret();
        tokens.add(secret());
        return tokens.getLast();
    }

    /** Throws Unauthenticated unless the header has the token of a session. */
    synchronized void check(@Nullable String authorization) {
        if (authorization == null || tokens.stream().noneMatch(token -> same("Bearer " + token, authorization))) {
            throw new SwarmException(ErrorCode.UNAUTHENTICATED,
                    "This browser is not signed in. Open the last link that swarm console has printed.");
        }
    }

    static String secret() {
        var bytes = new byte[SECRET_BYTES];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().encodeToString(bytes);
    }

    static boolean same(String secret, String presented) {
        return MessageDigest.isEqual(secret.getBytes(StandardCharsets.UTF_8),
                presented.getBytes(StandardCharsets.UTF_8));
    }
}
