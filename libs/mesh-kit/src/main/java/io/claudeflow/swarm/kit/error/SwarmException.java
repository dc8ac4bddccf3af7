package io.claudeflow.swarm.kit.error;

import org.jspecify.annotations.Nullable;

/** The exception type of the mesh: a stable code, and a message that says what failed and what to do. */
public final class SwarmException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;

    public SwarmException(ErrorCode code, String message) {
        this(code, message, null);
    }

    public SwarmException(ErrorCode code, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
    }

    public ErrorCode code() {
        return code;
    }

    /** Never null. */
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    @Override
    public String toString() {
        return code.name() + ": " + getMessage();
    }

    /** Whether a failure is a SwarmException with that code. */
    public static boolean hasCode(Throwable cause, ErrorCode code) {
        return cause instanceof SwarmException known && known.code().equals(code);
    }
}
