package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.ReadRegister;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.WriteRegister;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply.NotLeader;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply.Register;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RegisterServiceTest extends TestLeader {
    private HivemindReply ask(HivemindCommand command) {
        var answer = leader.role().handle(command);
        commit();
        return answer.result();
    }

    private void refused(ErrorCode code, HivemindCommand command) {
        var answer = leader.role().handle(command);
        assertTrue(proposals.isEmpty(), "it got into the log");
        assertEquals(code, assertInstanceOf(SwarmException.class, answer.cause()).code());
    }

    @Test
    void whoeverIsQuickerWrites() {
        assertEquals(new Register("", 0), ask(new ReadRegister("r")));
        assertEquals(new Register("a", 1), ask(new WriteRegister("r", 0, "a")));
        assertEquals(new Register("a", 1), ask(new WriteRegister("r", 0, "b")));
        assertEquals(new Register("b", 2), ask(new WriteRegister("r", 1, "b")));
        assertEquals(new Register("b", 2), ask(new WriteRegister("r", 1, "b")), "said again");
        assertEquals(new Register("b", 2), ask(new ReadRegister("r")));
        assertEquals(new Register("", 0), ask(new ReadRegister("another")));
    }

    @Test
    void whoIsNotCertainToLeadReadsNothing() {
        ask(new WriteRegister("r", 0, "a"));
        certain = false;
        for (var read : List.of(new ReadRegister("r"), new HivemindCommand.ReadCredentials(),
                new HivemindCommand.ReadDecision("d", Duration.ZERO))) {
            assertEquals(new NotLeader(-1), ask(read));
        }
    }

    @Test
    void whatIsTooLargeDoesNotReachTheLog() {
        refused(ErrorCode.INVALID, new ReadRegister(""));
        refused(ErrorCode.INVALID, new WriteRegister("", 0, "a"));
        refused(ErrorCode.INVALID, new WriteRegister("n".repeat(64), 0, "a"));
        refused(ErrorCode.INVALID, new WriteRegister("r", 0, "é".repeat(2_049)));
        refused(ErrorCode.INVALID, new WriteRegister("r", -1, "a"));
        assertEquals(new Register("é".repeat(2_048), 1),
                ask(new WriteRegister("n".repeat(63), 0, "é".repeat(2_048))));
        for (int i = ledger.image().registers().size(); i < 100; i++) {
            assertEquals(new Register("a", 1), ask(new WriteRegister("r" + i, 0, "a")));
        }
        refused(ErrorCode.EXHAUSTED, new WriteRegister("r100", 0, "a"));
        assertEquals(new Register("b", 2), ask(new WriteRegister("r99", 1, "b")));
    }

    @Test
    void theLastPlaceIsGivenOnce() {
        for (int i = ledger.image().registers().size(); i < 99; i++) {
            ask(new WriteRegister("r" + i, 0, "a"));
        }
        var first = leader.role().handle(new WriteRegister("x", 0, "a"));
        var second = leader.role().handle(new WriteRegister("y", 0, "a"));
        commit();
        assertEquals(new Register("a", 1), first.result());
        assertEquals(ErrorCode.EXHAUSTED, assertInstanceOf(SwarmException.class, second.cause()).code());
    }
}
