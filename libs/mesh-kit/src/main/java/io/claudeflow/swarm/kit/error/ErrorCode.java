package io.claudeflow.swarm.kit.error;

import java.io.Serializable;
import java.util.regex.Pattern;

/**
 * A stable error code in PascalCase, and who has to act on it. The bus, gRPC and HTTP use the same codes.
 *
 * @param name  the code as clients see it, {@code NotLeader}
 * @param blame who has to act
 */
public record ErrorCode(String name, Blame blame) implements Serializable {
    private static final Pattern PASCAL = Pattern.compile("[A-Z][A-Za-z0-9]{1,63}");

    /** The request is not valid. */
    public static final ErrorCode INVALID = new ErrorCode("Invalid", Blame.USER);
    /** The token is missing, expired or unknown. */
    public static final ErrorCode UNAUTHENTICATED = new ErrorCode("Unauthenticated", Blame.USER);
    /** The caller is not allowed to do this. */
    public static final ErrorCode FORBIDDEN = new ErrorCode("Forbidden", Blame.USER);
    /** The requested object does not exist. */
    public static final ErrorCode NOT_FOUND = new ErrorCode("NotFound", Blame.USER);
    /** The path exists, but does not support this method. */
    public static final ErrorCode METHOD_NOT_ALLOWED = new ErrorCode("MethodNotAllowed", Blame.USER);
    /** The request did not arrive completely in time. */
    public static final ErrorCode REQUEST_TIMEOUT = new ErrorCode("RequestTimeout", Blame.USER);
    /** The request, or the requested data, is too long. */
    public static final ErrorCode TOO_LARGE = new ErrorCode("TooLarge", Blame.USER);
    /** A required part is not available at the moment; the same request may succeed later. */
    public static final ErrorCode UNAVAILABLE = new ErrorCode("Unavailable", Blame.RESOURCE);
    /** A queue, a disk or a quota is full. */
    public static final ErrorCode EXHAUSTED = new ErrorCode("Exhausted", Blame.RESOURCE);
    /** No answer arrived in time: the request may or may not have taken effect. */
    public static final ErrorCode INDETERMINATE = new ErrorCode("Indeterminate", Blame.INDETERMINATE);
    /** An internal error. */
    public static final ErrorCode INTERNAL = new ErrorCode("Internal", Blame.INTERNAL);

    public ErrorCode {
        if (!PASCAL.matcher(name).matches()) {
            throw new IllegalArgumentException("name: '" + name + "' is not a PascalCase word of 2 to 64 letters");
        }
    }

    /** Who has to act on an error. */
    public enum Blame {
        /** The caller: change the request. */
        USER,
        /** A defect: report it. */
        INTERNAL,
        /** Something is full or unavailable: retry later. */
        RESOURCE,
        /** The outcome is unknown: retry with the same idempotency key. */
        INDETERMINATE
    }
}
