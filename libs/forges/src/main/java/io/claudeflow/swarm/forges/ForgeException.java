package io.claudeflow.swarm.forges;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request to a {@link Forge} has failed. The message says what to change, and never has the token. */
public final class ForgeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final @Nullable Duration retryAfter;

    private ForgeException(String message, @Nullable Duration retryAfter) {
        super(message);
        this.retryAfter = retryAfter;
    }

    /** The same request would fail again, for example because a right is missing. */
    public static ForgeException refused(String message) {
        return new ForgeException(message, null);
    }

    /**
     * The server is away or limits the rate. The request may have had its effect.
     *
     * @param retryAfter zero: the server has not said how long to wait
     */
    public static ForgeException unavailable(String message, Duration retryAfter) {
        return new ForgeException(message, retryAfter);
    }

    /** Empty: it is of no use to try again. */
    public Optional<Duration> retryAfter() {
        return Optional.ofNullable(retryAfter);
    }
}
