package io.claudeflow.swarm.hivemind.leader.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.leader.TestLeader;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.Matching;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPlacement;
import io.claudeflow.swarm.mesh.hivemind.TaskPlacement.Reason;
import io.claudeflow.swarm.mesh.hivemind.TaskPlacement.WaitingPart;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two agents of type coder with two places each, and a researcher that is declared and not connected. */
class PlacementReportTest extends TestLeader {
    private static final TaskSpec ANY = TaskSpec.shell("true");

    @BeforeEach
    void agents() {
        leader.applied(apply(new LedgerCommand.RemoveAgents(List.of("pod-a"), "not needed")));
        join("coder-1", "coder");
        join("coder-2", "coder");
        leader.applied(apply(new LedgerCommand.DeclareAgents(List.of(new AgentDeclaration("r", "researcher-1", "pod-r",
                "researcher", 50, List.of("search"), List.of(), Map.of(), 1, true, 1, null)), null)));
        commit();
    }

    private static TaskSpec of(@Nullable String type, List<String> capabilities, Map<String, String> selector) {
        return ANY.with(new Matching(type, capabilities, List.of(), selector));
    }

    private TaskPlacement placement(String uid) {
        return assertInstanceOf(HivemindReply.Placement.class,
                leader.role().handle(new HivemindCommand.ReadPlacement(uid)).result()).placement();
    }

    private void tell(HivemindCommand command) {
        var answer = leader.role().handle(command);
        commit();
        assertTrue(answer.succeeded(), () -> String.valueOf(answer.cause()));
    }

    private void submit(String uid, TaskSpec spec) {
        tell(Fixtures.submitTask(uid, TaskOrigin.CLIENT, "ns", uid, "", 1, spec, ""));
    }

    private void waits(Reason reason, String message, TaskSpec spec) {
        submit(message, spec);
        assertEquals(message, placement(message).message());
        assertEquals(reason, assertNotNullFirst(placement(message)).reason());
    }

    private static WaitingPart assertNotNullFirst(TaskPlacement placement) {
        var first = placement.first();
        assertNotNull(first);
        return first;
    }

    @Test
    void whatNoAgentHasIsNamed() {
        waits(Reason.NO_MATCHING_AGENT, "no agent of type codr; there are coder, researcher",
                of("codr", List.of(), Map.of()));
        waits(Reason.NO_MATCHING_AGENT, "every agent lacks capability gpu; there are search",
                of(null, List.of("gpu"), Map.of()));
        waits(Reason.NO_MATCHING_AGENT, "every agent of type coder lacks capability search",
                of("coder", List.of("search"), Map.of()));
        waits(Reason.NO_MATCHING_AGENT, "no agent with capability search has the label zone=x",
                of(null, List.of("search"), Map.of("zone", "x")));
        waits(Reason.NO_MATCHING_AGENT, "no agent that matches is called nobody",
                of(null, List.of(), Map.of("name", "nobody")));
        waits(Reason.AGENTS_DISCONNECTED, "the only matching agent, researcher-1, is not connected",
                of("researcher", List.of(), Map.of()));
    }

    @Test
    void aTaskKnowsItsPlaceInTheLine() {
        for (int i = 1; i <= 4; i++) {
            submit("runs" + i, ANY);
        }
        assertEquals(1, placement("runs1").agents().size());
        assertNull(placement("runs1").message());
        submit("first", ANY);
        submit("other", of("coder", List.of(), Map.of()));
        submit("third", ANY);
        assertEquals("2 of 2 matching agents are busy, 1st in line", placement("first").message());
        assertEquals("2 of 2 matching agents are busy, 3rd in line", placement("third").message());
        submit("urgent", ANY.withPriority(100));
        assertEquals(1, assertNotNullFirst(placement("urgent")).position());
        assertEquals(4, assertNotNullFirst(placement("third")).position());
    }

    @Test
    void eachSubtaskSaysWhatItWaitsFor() {
        var graph = new Workflow(List.of(subtask("a", "coder"), subtask("b", "codr"), subtask("c", "coder", "a", "b")),
                true);
        submit("graph", ANY.with(graph));
        assertEquals(
                List.of(new WaitingPart("b", Reason.NO_MATCHING_AGENT,
                        "no agent of type codr; there are coder, researcher"),
                        new WaitingPart("c", Reason.DEPENDENCIES, "it waits for a, b")),
                placement("graph").waiting());
        assertEquals("subtask b: no agent of type codr; there are coder, researcher", placement("graph").message());
    }

    private static Subtask subtask(String name, String type, String... after) {
        return Fixtures.subtask(name, "true", List.of(after), type, null, List.of(), 0, false);
    }

    @Test
    void whatTheSwarmHoldsBackSaysSo() {
        submit("task", of("codr", List.of(), Map.of()));
        tell(new HivemindCommand.UpdateTask("task", 2, true, 50, null, null));
        assertEquals("it is suspended", placement("task").message());
        tell(new HivemindCommand.UpdateTask("task", 3, false, 50, null, null));
        tell(new HivemindCommand.CordonAgents(Set.of("coder-2"), Duration.ofSeconds(9)));
        waits(Reason.DRAINING, "the autoscaler is draining coder-2", of(null, List.of(), Map.of("name", "coder-2")));
        tell(new HivemindCommand.DrainSwarm(Duration.ofSeconds(9), "deleted"));
        assertEquals("the swarm is being drained and begins nothing new", placement("task").message());
    }
}
