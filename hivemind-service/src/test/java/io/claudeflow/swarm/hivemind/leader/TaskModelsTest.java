package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.leader.connections.AgentFrames;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.membership.UnchangingGroup;
import io.claudeflow.swarm.hivemind.port.RaftGroup;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.SwarmModels;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Topology;
import io.claudeflow.swarm.mesh.hivemind.Workspace;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which language models a task has in the ledger. */
class TaskModelsTest extends TestLeader {
    private static final TaskSpec PROMPT = Samples.SPEC.toBuilder().executor("llm").build();
    private static final TaskSpec IN_TURN = PROMPT.toBuilder()
            .strategy(Strategy.CONSENSUS)
            .workspace(new Workspace(List.of(new Workspace.Input("", "sha256:" + "a".repeat(64), null, null, null)),
                    null, null))
            .consensus(new DecisionSettings(Map.of("inTurn", "true", "check.task", "true")))
            .build();

    @BeforeEach
    void replicasOfThisRelease() {
        group = new UnchangingGroup(
                new RaftGroup.Members(List.of(new RaftGroup.Peer("0", 0, "host-0:1")), "0", Set.of("0")));
    }

    private void setDefaults(long generation, String... names) {
        var set = leader.role()
                .handle(new HivemindCommand.SetTopology(Topology.MESH, List.of(), DecisionSettings.NONE, generation,
                        new SwarmModels(List.of("cheap", "strong"), List.of(names))));
        commit();
        assertTrue(set.succeeded());
    }

    private Future<HivemindReply> submit(String uid, TaskSpec spec) {
        var answer = leader.role()
                .handle(Fixtures.submitTask(uid, TaskOrigin.CLIENT, "ns", uid, "", 1, spec, ""));
        commit();
        return answer;
    }

    private List<List<String>> models() {
        return ledger.image().tasks().stream().map(task -> task.spec().llm().models()).toList();
    }

    @Test
    void onlyATaskInTurnGetsTheDefaultsAndKeepsThemWhenItChanges() {
        setDefaults(1, "cheap", "strong");
        assertNull(submit("a", IN_TURN).cause());
        assertNull(submit("b", PROMPT).cause());
        setDefaults(2, "strong");

        var changed = leader.role()
                .handle(new HivemindCommand.UpdateTask("a", 2, false, 50,
                        IN_TURN.toBuilder().script("Another.").build(), null));
        commit();

        assertNull(changed.cause());
        assertEquals("Another.", ledger.image().tasks().getFirst().spec().script());
        assertEquals(List.of(List.of("cheap", "strong"), List.of()), models());
    }

    @Test
    void anUnknownNameIsRefusedWithTheKnownOnes() {
        setDefaults(1);
        var refused = submit("a", PROMPT.toBuilder().llm(LlmSettings.NONE.withModels(List.of("chaep"))).build());
        assertTrue(String.valueOf(refused.cause()).contains("no language model 'chaep'; it has cheap, strong"),
                refused::toString);
        assertEquals(List.of(), models());
    }

    @Test
    void anAssignmentNamesTheModelOfItsStep() {
        setDefaults(1);
        assertNull(submit("a", PROMPT.toBuilder().llm(LlmSettings.NONE.withModels(List.of("cheap"))).build()).cause());
        var task = ledger.image().tasks().getFirst();
        var assign = new AgentFrames(1).assign(task, task.root(), Samples.agent("a", 1), null).getAssign();
        assertEquals("cheap", assign.getLanguageModel());
    }
}
