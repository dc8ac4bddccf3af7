package io.claudeflow.swarm.hivemind.leader.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Timeouts;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the suspension of a task does to its calls of models. */
class SuspendedCallsTest extends PromptFixture {
    private static final StepKey STEP = new StepKey("t", "", 1);

    private void run(String uid, TaskSpec spec) {
        ask(Fixtures.submitTask(uid, TaskOrigin.CLIENT, "ns", "why", "", 1, spec, "")).await();
    }

    private void suspend(String uid, long generation, boolean suspended) {
        ask(new HivemindCommand.UpdateTask(uid, generation, suspended, 50, null, null)).await();
    }

    private Future<HivemindReply> call(long id) {
        return gateway.ask(request(id, STEP, 100)).map(ModelCalls.Grant::budget);
    }

    private boolean isToldToStopAfter(Duration wait) {
        time += wait.toMillis();
        leader.tick();
        commit();
        return told.values().stream().flatMap(List::stream).anyMatch(GatewayFrame::hasCancelStep);
    }

    private Task task(String uid) {
        return ledger.image().tasks().stream().filter(task -> task.uid().equals(uid)).findFirst().orElseThrow();
    }

    @Test
    void theCallUnderWayIsFinishedAndTheNextOneIsNotMade() {
        run("t", PROMPT);
        assertInstanceOf(HivemindReply.CallAdmitted.class, call(1).result());

        suspend("t", 2, true);
        assertFalse(isToldToStopAfter(Duration.ofMillis(100)));
        gateway.end(used(1, "t", 10));
        assertFalse(isToldToStopAfter(Duration.ofMillis(100)), "the answer may not be stored yet");
        var next = call(2);

        assertTrue(isToldToStopAfter(Duration.ofSeconds(1)));
        assertFalse(next.isComplete());
    }

    @Test
    void aCallMayTakeLongerThanTheGracePeriod() {
        run("t", PROMPT);

        suspend("t", 2, true);

        assertEquals(StepPhase.CANCELLING, task("t").root().phase());
        assertTrue(task("t").root().deadline() - time > Duration.ofMinutes(30).toMillis());
    }

    @Test
    void aCancellationDoesNotWaitForTheCall() {
        run("t", PROMPT);
        assertTrue(call(1).succeeded());
        suspend("t", 2, true);

        leader.applied(apply(new LedgerCommand.Cancel("t", "enough")));

        assertTrue(isToldToStopAfter(Duration.ofMillis(100)));
    }

    @Test
    void aConversationWithOtherToolsIsStoppedAtOnce() {
        run("t", TaskSpec.builder()
                .executor("llm")
                .script("Why?")
                .llm(new LlmSettings(List.of("mail"), List.of(), null, null, null, List.of(), null))
                .build());
        assertTrue(call(1).succeeded());

        suspend("t", 2, true);

        assertTrue(isToldToStopAfter(Duration.ZERO));
    }

    @Test
    void theDeadlineOfAJudgeDoesNotRun() {
        var uid = "t/judge/1/a";
        run(uid, TaskSpec.builder()
                .executor("llm")
                .script("Which?")
                .timeouts(Timeouts.of(null, null, null, null, Duration.ofMinutes(1), StepPlace.AGENT))
                .build());

        suspend(uid, 2, true);
        time += Duration.ofHours(2).toMillis();
        suspend(uid, 3, false);

        assertFalse(task(uid).terminal());
        assertEquals(time + 60_000.0, task(uid).birth().deadline(), 100);
    }
}
