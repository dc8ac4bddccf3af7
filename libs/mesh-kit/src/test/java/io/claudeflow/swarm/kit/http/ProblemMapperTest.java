package io.claudeflow.swarm.kit.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.ErrorCode.Blame;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.ProblemDetails.FieldError;
import io.claudeflow.swarm.kit.http.ProblemMapper.Kind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProblemMapperTest {
    private static final ErrorCode OWN = new ErrorCode("Own", Blame.RESOURCE);

    private final ProblemMapper problems = new ProblemMapper("the test",
            Map.of(OWN, new Kind(507), ErrorCode.INVALID, new Kind(422, "No")));

    @Test
    void aServiceAddsCodesAndGivesOthersAnotherStatus() {
        assertEquals(507, problems.of(OWN, "").status());
        assertEquals(422, problems.of(ErrorCode.INVALID, "").status());
        assertEquals(504, problems.of(ErrorCode.INDETERMINATE, "").status());
        assertEquals(422, problems.of(new ErrorCode("Other", Blame.USER), "").status());
        assertEquals(500, problems.of(new ErrorCode("Other", Blame.RESOURCE), "").status());
    }

    @Test
    void aProblemSaysWhatItIs() {
        assertEquals("{\"type\":\"urn:swarm:error:Invalid\",\"title\":\"No\",\"status\":422,\"detail\":\"a: is 1\","
                + "\"code\":\"Invalid\"}", body(problems.of(new SwarmException(ErrorCode.INVALID, "a: is 1"))));
        assertEquals("{\"type\":\"urn:swarm:error:Internal\",\"title\":\"A defect of the test\",\"status\":500,"
                + "\"detail\":\"a defect of the test: ArithmeticException\",\"code\":\"Internal\"}",
                body(problems.of(new ArithmeticException("secret"))));
        assertEquals("{\"type\":\"urn:swarm:error:Own\",\"status\":507,\"detail\":\"full\",\"code\":\"Own\"}",
                body(problems.of(OWN, "full").untitled()));
        assertEquals("{\"type\":\"about:blank\",\"title\":\"Own\",\"status\":507,\"detail\":\"full\",\"code\":\"Own\"}",
                body(problems.of(OWN, "full").untyped()));
    }

    @Test
    void whatCannotBeReadIsSaidWithAllItsFields() {
        var errors = List.of(new FieldError("a", "is 1"), new FieldError("b", "is 2"));
        var problem = problems.of(new UnreadableRequestException(errors));

        assertEquals(400, problem.status());
        assertEquals("a: is 1 (and 1 more, see errors)", problem.detail());
        assertEquals(errors, problem.errors());
    }

    @Test
    void headersGoWithTheStatus() {
        assertEquals("Bearer", header("WWW-Authenticate", ErrorCode.UNAUTHENTICATED));
        assertEquals("1", header("Retry-After", ErrorCode.UNAVAILABLE));
        assertEquals("application/problem+json", header("Content-Type", ErrorCode.NOT_FOUND));
    }

    private String header(String name, ErrorCode code) {
        return HttpReply.problem(problems.of(code, "")).headers().getOrDefault(name, "");
    }

    private static String body(ProblemDetails problem) {
        return HttpReply.problem(problem).body().toString();
    }
}
