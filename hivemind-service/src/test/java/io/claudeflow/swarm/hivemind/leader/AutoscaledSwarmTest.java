package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.Matching;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Topology;
import io.claudeflow.swarm.mesh.hivemind.WarmLabels;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the leader tells the autoscaler, and what it gives to warm agents. Each agent has two slots, so two steps count as one. */
class AutoscaledSwarmTest extends TestLeader {
    private static final TaskSpec FOR_TESTERS = TaskSpec.shell("true")
            .with(new Matching("tester", List.of(), List.of(), Map.of()));

    private void tell(HivemindCommand command) {
        var answer = leader.role().handle(command);
        commit();
        assertTrue(answer.succeeded(), () -> String.valueOf(answer.cause()));
    }

    private void submit(String uid, String submitter, TaskSpec spec) {
        tell(Fixtures.submitTask(uid, TaskOrigin.CLIENT, "ns", uid, submitter, 1, spec, ""));
    }

    @Test
    void aConsensusTaskAsksForItsVotersUntilItHasThem() {
        join("one", "tester");
        submit("vote", "", FOR_TESTERS.with(Strategy.CONSENSUS));
        assertEquals(Map.of("tester", 2), nextLoad().agentTypes());

        join("two", "tester");
        commit();
        assertEquals(1, nextLoad().running());
        assertEquals(Map.of("tester", 1), nextLoad().agentTypes());
    }

    @Test
    void theLoadNamesTheTasksThatWaitForAType() {
        join("one", "coder");
        submit("stranded", "", FOR_TESTERS);
        assertEquals(Map.of("tester", new LoadSample.Queue(1, List.of("stranded"))), nextLoad().queues());
    }

    @Test
    void aStepCountsForTheTypeThatWouldGetItsCapability() {
        for (var capability : List.of("git", "browser", "gpu")) {
            submit(capability, "", TaskSpec.shell("true").with(Matching.of(null, List.of(capability), Map.of(), null)));
        }
        var load = nextLoad();
        assertEquals(2, load.queued());
        assertEquals(Map.of("tester", new LoadSample.Queue(1, List.of("browser"))), load.queues());
    }

    @Test
    void stepsThatARingHandsToOneAgentAskForNoOthers() {
        tell(Fixtures.setTopology(Topology.RING, List.of("planner", "tester"), 1));
        join("planner", "planner");
        join("tester", "tester");
        commit();
        List.of("a", "b", "c", "d").forEach(uid -> submit(uid, "agent/planner", FOR_TESTERS));
        submit("from outside", "", FOR_TESTERS);

        var load = nextLoad();

        assertEquals(List.of(1, 1), List.of(load.queued(), load.running()));
    }

    @Test
    void aWarmAgentDoesNotKeepAGraphFromTheOnlyTeamThatHasItsType() {
        tell(Fixtures.setTopology(Topology.HIERARCHICAL, List.of(), 1));
        join("first", "coordinator");
        join("second", "coordinator");
        join("warm", WarmLabels.TYPE, WarmLabels.of(List.of("tester")));
        join("tester", "tester");
        commit();
        var graph = TaskSpec.shell("true")
                .with(new Workflow(
                        List.of(Fixtures.subtask("test", "true", List.of(), "tester", null, List.of(), 0, false)),
                        true));
        List.of("a", "b").forEach(uid -> submit(uid, "", graph));

        assertEquals(List.of(List.of("tester"), List.of("tester")), List.of(holders("a"), holders("b")));
    }

    @Test
    void itemsPreferTheirTeamAndGoToOthersThatAreIdle() {
        tell(Fixtures.setTopology(Topology.HIERARCHICAL, List.of(), 1));
        List.of("first", "second").forEach(name -> join(name, "coordinator"));
        List.of("a1", "b1", "a2", "b2").forEach(name -> join(name, "tester"));
        commit();
        submit("t", "", TaskSpec.shell("true")
                .with(new Workflow(List.of(
                        Fixtures.subtask("each", "true", List.of(), null, null, List.of("1", "2", "3", "4", "5"), 0,
                                false)),
                        true)));

        assertEquals(List.of("b1", "b2", "a1", "a2"), holders("t"));
    }

    private List<String> holders(String uid) {
        return ((HivemindReply.Placement) leader.role().handle(new HivemindCommand.ReadPlacement(uid)).result())
                .placement()
                .agents();
    }
}
