package io.claudeflow.swarm.hivemind.ledger.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.hivemind.events.EventData;
import io.claudeflow.swarm.hivemind.events.SwarmEvent;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEvents;
import io.claudeflow.swarm.hivemind.ledger.swarm.SwarmSettings;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.Topology;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LedgerEventsTest {
    private final TestLedger ledger = new TestLedger();
    private LedgerEvents events = new LedgerEvents(ledger.image());
    private List<SwarmEvent> last = List.of();
    private long index;

    private String apply(LedgerCommand... commands) {
        last = events.of(++index, 0, ledger.entry(commands).changes());
        return last.stream().map(event -> event.type().word().substring(6)).collect(Collectors.joining(" "));
    }

    @BeforeEach
    void agents() {
        assertEquals("agent.declared agent.declared topology.crowned", apply(new LedgerCommand.Lead(1, 0, 5_000),
                new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 2), Samples.agent("b", 2)),
                        Long.MAX_VALUE)));
    }

    private static LedgerCommand assign(int attempt, String agent) {
        return new LedgerCommand.Assign(new StepKey("t", "", attempt), Samples.assignment(agent));
    }

    @Test
    void aRetriedTaskHasEachEventOnce() {
        var submit = Samples.submit("t", TaskOrigin.KUBERNETES, Samples.SPEC);
        assertEquals("task.submitted step.assigned", apply(submit, assign(1, "a")));
        assertEquals(List.of("2-1", "2-2"), last.stream().map(event -> event.id().toString()).toList());
        assertEquals(SwarmEvent.PEOPLE, last.getFirst().audience());
        assertEquals("", apply(submit));
        assertEquals("task.started step.started", apply(new LedgerCommand.StepStarted(new StepKey("t", "", 1), "a")));

        // A replica that starts from a snapshot continues with the same events.
        events = new LedgerEvents(ledger.image());
        assertEquals("step.interrupted", apply(Samples.finished("t", 1, "a", LedgerCommand.Ending.FAILED)));
        ledger.tick(60_000);
        assertEquals("step.assigned", apply(assign(2, "b")));
        assertEquals(new EventData.OfStep("t", null, 2, "c-coder-b", null, null), last.getFirst().data());
        assertEquals("task.completed", apply(Samples.finished("t", 2, "b", LedgerCommand.Ending.SUCCEEDED)));
    }

    @Test
    void aLongMessageIsCutBetweenCharacters() {
        var _ = apply(Samples.submit("t", TaskOrigin.KUBERNETES, Samples.SPEC));
        assertEquals("task.cancelled", apply(new LedgerCommand.Cancel("t", "🐝".repeat(500))));
        assertEquals("🐝".repeat(LedgerEvents.MAX_TEXT_LENGTH / 2 - 1) + "…",
                ((EventData.OfTask) last.getFirst().data()).message());
    }

    @Test
    void agentsAreLostReturnAndAreRemoved() {
        assertEquals("agent.lost", apply(new LedgerCommand.LoseAgent("b", "silent")));
        assertEquals("agent.returned", apply(new LedgerCommand.RegainAgent("b")));
        assertEquals("topology.changed",
                apply(new LedgerCommand.SetTopology(new SwarmSettings(Topology.STAR, List.of(), 1))));
        assertEquals("agent.removed topology.crowned", apply(new LedgerCommand.RemoveAgents(List.of("pod-a"), "gone")));
        assertEquals(new EventData.OfTopology("star", "c-coder-b"), last.getLast().data());
    }
}
