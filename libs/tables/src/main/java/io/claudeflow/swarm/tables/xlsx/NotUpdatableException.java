package io.claudeflow.swarm.tables.xlsx;

import org.jspecify.annotations.Nullable;

/** A file cannot be changed without a loss. The message is the reason, and begins with "it" or "its". */
public final class NotUpdatableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NotUpdatableException(String reason) {
        super(reason);
    }

    public NotUpdatableException(String reason, @Nullable Throwable cause) {
        super(reason, cause);
    }

    static NotUpdatableException damaged(String part, @Nullable Throwable cause) {
        return new NotUpdatableException("its part " + part + " is damaged", cause);
    }
}
