package io.claudeflow.swarm.agent.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.claudeflow.swarm.agent.Fixtures;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.executor.llm.ModelLookup;
import io.claudeflow.swarm.agent.llm.Model;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.script.GatewayRun;
import io.claudeflow.swarm.agent.script.LastActivity;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** How a step ends whose model the gateway does not know. */
class UnknownModelTest {
    private static final AgentModel OWN = Fixtures.agentModel(
            new AgentModel.Choice("p", "own", ModelApi.CHAT, null, List.of()),
            null,
            "Be brief.", List.of(), null);
    private static final Model.Answer UNKNOWN = new Model.Answer(404, "{\"error\": {\"message\": \"it has strong\"}}",
            0);

    private final GatewayRun run = new GatewayRun(new StepKey("u", "", 1), "", "cheap", false, LastActivity.of(null),
            new RunOutput(_ -> {}));
    private final Queue<Model.Answer> answers = new ArrayDeque<>();

    private Future<Void> resolve() {
        return new ModelLookup(
                (_, _, _, _, _, _) -> Future.succeededFuture(Objects.requireNonNullElse(answers.poll(), UNKNOWN)), OWN,
                Future::succeededFuture)
                .resolve(run, Promise.<Void>promise().future());
    }

    @Test
    void itWaitsForAGatewayThatIsBeingReplaced() {
        var cheap = new AgentModel.Choice("q", "cheap", ModelApi.MESSAGES, null, List.of());
        answers.addAll(List.of(UNKNOWN,
                new Model.Answer(200, Json.write(new AgentModel(cheap, 4_096, null, List.of(), null, true)), 0)));

        assertTrue(resolve().succeeded());

        assertEquals(new AgentModel(cheap, 4_096, "Be brief.", List.of(), null, true), run.model());
        assertEquals(cheap, run.on(OWN.choice()).choice());
    }

    @Test
    void itNeverStartsAndIsNotRetried() {
        var outcome = new DeferredRun(resolve().mapEmpty(), _ -> fail("the step has started")).outcome().result();

        assertEquals(StepOutcome.End.NO_ANSWER, outcome.end());
        assertEquals("languageModels: the model gateway does not serve cheap: it has strong", outcome.message());
    }
}
