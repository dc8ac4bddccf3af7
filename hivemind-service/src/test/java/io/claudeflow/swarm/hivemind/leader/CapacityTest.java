package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.TaskStates;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.task.LedgerBytes;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.SessionId;
import io.claudeflow.swarm.hivemind.port.VolumeBudget;
import io.claudeflow.swarm.kit.capacity.ByteUsage;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.agent.v1.StepResult;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import io.vertx.core.Future;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader whose volume gives the ledger 10 MiB. */
class CapacityTest extends TestLeader {
    private static final long LIMIT = 10L << 20;
    private static final TaskSpec LARGE = TaskSpec.shell("#".repeat(200_000));
    /** The last one that is admitted crosses the limit. */
    private static final int FITTING = 53;

    @BeforeEach
    void smallVolume() {
        volume = new VolumeBudget(5 * LIMIT, 5 * LIMIT);
    }

    @Test
    void refusesNewTasksAtTheLimitEvenBeforeTheOthersAreCommitted() {
        assertEquals(FITTING, fill(LARGE));
        commit();

        var refusal = assertInstanceOf(SwarmException.class, submit("new", TaskOrigin.KUBERNETES, LARGE).cause());
        assertEquals(ErrorCode.EXHAUSTED, refusal.code());
        assertEquals(
                "the swarm takes no new work, because the hive-mind's ledger is at 101 % of its limit of 10 MiB; let tasks end, cancel or delete some, or raise spec.hiveMind.databaseSize",
                refusal.getMessage());
        assertFalse(submit("t0", TaskOrigin.CLIENT, LARGE).failed(), "a repeated submission needs no room");

        volume = new VolumeBudget(10 * LIMIT, 10 * LIMIT);
        assertFalse(submit("new", TaskOrigin.KUBERNETES, LARGE).failed());
    }

    @Test
    void countsTextsAsTheHeapHoldsThem() {
        assertEquals(FITTING / 2 + 1, fill(TaskSpec.shell("✓" + LARGE.script())));
    }

    @Test
    void cancellingMakesRoomAndTheNewestEndedTasksStay() {
        fill(LARGE);
        for (int i = 0; i < FITTING; i++) {
            assertFalse(leader.role().handle(new HivemindCommand.CancelTask("t" + i, "too many")).failed());
        }
        commit();
        nextLoad();

        assertFalse(usage().nearlyFull());
        assertEquals(IntStream.range(17, FITTING).mapToObj(i -> "t" + i).toList(),
                ledger.image().tasks().stream().map(Task::uid).toList());
    }

    @Test
    void noStepStartsWhileResultsWaitForTheMeshOperator() {
        register("process");
        for (int i = 0; i < 200; i++) {
            assertFalse(submit("t" + i, TaskOrigin.KUBERNETES, Samples.SPEC).failed());
        }
        work();
        var ended = ledger.image()
                .tasks()
                .stream()
                .filter(Task::terminal)
                .map(task -> new HivemindCommand.AckTasks.Ack(task.uid(), task.seq()))
                .toList();
        assertTrue(ended.size() > 50 && ended.size() < 100, ended.size() + " have ended");

        assertFalse(leader.role().handle(new HivemindCommand.AckTasks(ended)).failed());
        work();

        assertTrue(ledger.image().tasks().stream().filter(Task::terminal).count() > 50);
    }

    @Test
    void aTaskWhoseResultsOutgrowTheLedgerIsCancelledWithTheCause() {
        register("process");
        submitItems("wide", 1_000);

        work();

        var task = ledger.image().tasks().getFirst();
        assertEquals(TaskPhase.CANCELLED, task.phase());
        assertTrue(String.valueOf(TaskStates.of(task, null).message()).contains("ledger is at 140 %"),
                TaskStates.of(task, null).message());
        assertEquals(LedgerBytes.of(task), usage().used(), "the running sum");
    }

    @Test
    void tasksWhoseResultsDoNotFitTogetherRunOneAfterAnother() {
        register("process");
        submitItems("a", 125);
        submitItems("b", 125);

        work();

        assertEquals(List.of(TaskPhase.COMPLETED, TaskPhase.COMPLETED),
                ledger.image().tasks().stream().map(Task::phase).toList());
    }

    /** Its items run one at a time. */
    private void submitItems(String uid, int count) {
        var items = IntStream.range(0, count).mapToObj(String::valueOf).toList();
        var subtask = new Subtask("each", "true", List.of(), null, null, items, 1, false, null, null, null, false);
        assertFalse(
                submit(uid, TaskOrigin.KUBERNETES, Samples.SPEC.with(new Workflow(List.of(subtask), true))).failed());
    }

    private long fill(TaskSpec spec) {
        return IntStream.range(0, 100).filter(i -> !submit("t" + i, TaskOrigin.CLIENT, spec).failed()).count();
    }

    private Future<HivemindReply> submit(String uid, TaskOrigin origin, TaskSpec spec) {
        return leader.role().handle(Fixtures.submitTask(uid, origin, "ns", uid, "", 1, spec, ""));
    }

    /** Answers each assignment with a result of 60 kB, until no more come. */
    private void work() {
        commit();
        while (!sent.isEmpty()) {
            var frame = sent.removeFirst();
            if (frame.hasAssign()) {
                var result = StepResult.newBuilder()
                        .setStep(frame.getAssign().getStep())
                        .setOutcome(Outcome.SUCCEEDED)
                        .setValue("x".repeat(60_000));
                sessions().frames(new SessionId(0, connections),
                        List.of(AgentFrame.newBuilder().setResult(result).build()));
                commit();
                leader.tick();
                commit();
            }
        }
    }

    private ByteUsage usage() {
        var presence = (HivemindReply.Presence) leader.role().handle(new HivemindCommand.ReadPresence()).result();
        return presence.state().capacity().getFirst().usage();
    }
}
