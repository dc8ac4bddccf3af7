package io.claudeflow.swarm.kit.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.ErrorCode.Blame;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maps errors to problem details. Only this class defines the statuses of the codes that all services share; a service adds its own codes,
 * and the shared ones that have another status in its API. Immutable, any thread.
 */
public final class ProblemMapper {
    private static final Logger LOG = LoggerFactory.getLogger(ProblemMapper.class);
    private static final Kind UNREADABLE = new Kind(400, "The request cannot be read");
    private static final Map<ErrorCode, Kind> SHARED = Map.ofEntries(
            Map.entry(ErrorCode.INVALID, UNREADABLE),
            Map.entry(ErrorCode.UNAUTHENTICATED, new Kind(401, "A valid token is needed")),
            Map.entry(ErrorCode.FORBIDDEN, new Kind(403, "This is not allowed")),
            Map.entry(ErrorCode.NOT_FOUND, new Kind(404, "There is no such thing")),
            Map.entry(ErrorCode.METHOD_NOT_ALLOWED, new Kind(405, "The method does not go with the path")),
            Map.entry(ErrorCode.REQUEST_TIMEOUT, new Kind(408, "The body did not come in time")),
            Map.entry(ErrorCode.TOO_LARGE, new Kind(413, "The body is too long")),
            Map.entry(ErrorCode.UNAVAILABLE, new Kind(503, "Not at the moment")),
            Map.entry(ErrorCode.EXHAUSTED, new Kind(503, "Too much is waiting")),
            Map.entry(ErrorCode.INDETERMINATE, new Kind(504, "It is not known whether it was done")));

    private final String service;
    private final Map<ErrorCode, Kind> kinds = new HashMap<>(SHARED);

    /**
     * The status and title of all problems with the same code.
     *
     * @param title null: none
     */
    public record Kind(int status, @Nullable String title) {
        public Kind(int status) {
            this(status, null);
        }
    }

    /**
     * @param service its name in error messages, {@code the hive-mind}
     * @param own     the service's own codes, and shared ones that have another status in its API
     */
    public ProblemMapper(String service, Map<ErrorCode, Kind> own) {
        this.service = service;
        kinds.putAll(own);
    }

    /** Exceptions other than SwarmException and UnreadableRequestException are internal errors, which are logged. */
    public ProblemDetails of(Throwable cause) {
        if (cause instanceof UnreadableRequestException unreadable) {
            return unreadable(unreadable.errors());
        }
        var known = cause instanceof SwarmException given
                ? given
                : new SwarmException(ErrorCode.INTERNAL,
                        "a defect of " + service + ": " + cause.getClass().getSimpleName(), cause);
        if (known.code().equals(ErrorCode.INTERNAL)) {
            LOG.atError().setCause(cause).log("a request over HTTP met a defect");
        }
        return of(known.code(), known.getMessage());
    }

    /** A code without an entry has status 422 if the user is to blame, and otherwise 500. */
    public ProblemDetails of(ErrorCode code, String detail) {
        var kind = kinds.get(code);
        if (kind == null) {
            kind = code.blame() == Blame.USER ? new Kind(422) : new Kind(500, "A defect of " + service);
        }
        return problem(kind, code, detail, null);
    }

    private static ProblemDetails unreadable(List<ProblemDetails.FieldError> errors) {
        var first = errors.getFirst();
        var more = errors.size() == 1 ? "" : " (and " + (errors.size() - 1) + " more, see errors)";
        return problem(UNREADABLE, ErrorCode.INVALID, first.field() + ": " + first.detail() + more, errors);
    }

    private static ProblemDetails problem(Kind kind, ErrorCode code, String detail,
            @Nullable List<ProblemDetails.FieldError> errors) {
        return new ProblemDetails("urn:swarm:error:" + code.name(), kind.title(), kind.status(), detail, code.name(),
                errors);
    }
}
