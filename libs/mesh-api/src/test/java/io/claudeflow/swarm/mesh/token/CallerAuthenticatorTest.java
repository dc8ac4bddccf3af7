package io.claudeflow.swarm.mesh.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply.Credentials;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CallerAuthenticatorTest {
    private final Tokens tokens = new Tokens();
    private Instant now = Instant.now();
    private final CallerAuthenticator callers = new CallerAuthenticator("demo", new JwtVerifier(() -> now), () -> now);

    private void refused(ErrorCode code, String token) {
        assertEquals(code, assertThrows(SwarmException.class, () -> callers.of(token)).code());
    }

    @Test
    void nobodyIsLetInUntilTheHivemindHasSpoken() {
        assertFalse(callers.known());
        refused(ErrorCode.UNAVAILABLE, tokens.ofUser());
        callers.heard(new Credentials(null, Map.of()));
        refused(ErrorCode.UNAVAILABLE, tokens.ofUser());
        callers.heard(new Credentials(tokens.trust(), Map.of()));
        assertTrue(callers.known());
        assertEquals(new Caller.Person(Tokens.USER), callers.of(tokens.ofUser()));
    }

    @Test
    void anAgentIsWhoseLivePodTheTokenNames() {
        callers.heard(new Credentials(tokens.trust(), Map.of("u1", "demo-coder-0", "u2", "helper")));
        assertEquals(new Caller.Agent("demo-coder-0", Set.of("demo-coder-0", "coder-0")),
                callers.of(tokens.of("demo-coder-0", "u1")));
        assertEquals(new Caller.Agent("helper", Set.of("helper")), callers.of(tokens.of("helper", "u2")));
        refused(ErrorCode.FORBIDDEN, tokens.of("demo-coder-0", "u0"));
        refused(ErrorCode.UNAUTHENTICATED, "noise");
    }

    @Test
    void aShortNameIsThatOfWhoIsReallyCalledSo() {
        callers.heard(new Credentials(tokens.trust(), Map.of("u1", "demo-coder-0", "u2", "coder-0")));
        assertEquals(new Caller.Agent("demo-coder-0", Set.of("demo-coder-0")),
                callers.of(tokens.of("demo-coder-0", "u1")));
    }

    @Test
    void aHivemindThatIsSilentForLongIsNotBelievedAnyMore() {
        callers.heard(new Credentials(tokens.trust(), Map.of()));
        now = now.plus(CallerAuthenticator.MEMORY);
        callers.confirmed();
        now = now.plus(CallerAuthenticator.MEMORY);
        assertTrue(callers.known());
        now = now.plus(Duration.ofSeconds(1));
        refused(ErrorCode.UNAVAILABLE, tokens.ofUser());
    }
}
