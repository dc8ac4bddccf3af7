package io.claudeflow.swarm.hivemind.leader.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.leader.TestLeader;
import io.claudeflow.swarm.hivemind.membership.UnchangingGroup;
import io.claudeflow.swarm.hivemind.port.RaftGroup;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;

/** The leader of a single replica, with one agent that takes prompts. */
abstract class PromptFixture extends TestLeader {
    static final TaskSpec PROMPT = TaskSpec.builder().executor("llm").script("Why?").build();

    final FakeGateway gateway = gateway(1);

    @BeforeEach
    void connectAnAgent() {
        group = new UnchangingGroup(
                new RaftGroup.Members(List.of(new RaftGroup.Peer("0", 0, "host:1")), "0", Set.of("0")));
        register("process");
        commit();
    }

    final FakeGateway gateway(long id) {
        return new FakeGateway(id, command -> leader.role().handle(command), this::commit);
    }

    /** A call of the agent that has no price. */
    static ModelCalls.Request request(long id, StepKey step, long estimate) {
        return new ModelCalls.Request(id, step, "c-coder-a", "p", id, Duration.ZERO, estimate, 0,
                new CallQuote("m", null, null, CallQuote.Output.NONE));
    }

    static ModelCalls.End used(long id, String task, long tokens) {
        return new ModelCalls.End(id, task, "", new TokenUsage(1, tokens, 0, 0), 0, null, null, false, null);
    }

    static void assertRefused(ErrorCode code, String words, Future<?> reply) {
        var error = assertInstanceOf(SwarmException.class, reply.cause());
        assertEquals(code, error.code());
        assertTrue(String.valueOf(error.getMessage()).contains(words), error::toString);
    }

    Future<HivemindReply> ask(HivemindCommand command) {
        var reply = leader.role().handle(command);
        commit();
        return reply;
    }
}
