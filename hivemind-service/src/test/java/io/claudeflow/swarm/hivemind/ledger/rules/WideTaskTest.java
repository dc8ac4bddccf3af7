package io.claudeflow.swarm.hivemind.ledger.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.step.Blob;
import io.claudeflow.swarm.hivemind.ledger.task.TaskLimits;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tasks with thousands of items: their limits, their results and their state. */
class WideTaskTest {
    private final TestLedger ledger = new TestLedger();

    @BeforeEach
    void agents() {
        ledger.apply(new LedgerCommand.DeclareAgents(
                IntStream.range(0, 200).mapToObj(n -> Samples.agent("a" + n, 1)).toList(), Long.MAX_VALUE));
    }

    private static Subtask items(String name, int count, String item, int parallelism) {
        return Fixtures.subtask(name, ":", List.of(), null, null, Collections.nCopies(count, item), parallelism, false);
    }

    private static TaskSpec spec(Subtask... subtasks) {
        return TaskSpec.shell("").with(new Workflow(List.of(subtasks), true));
    }

    private void submit(int items) {
        ledger.apply(Samples.submit("t", TaskOrigin.KUBERNETES, spec(items("p", items, "i", 0))));
    }

    private void run(int item, String result) {
        var key = new StepKey("t", "sub/p/" + item, 1);
        var agent = "a" + item % 200;
        ledger.apply(new LedgerCommand.Assign(key, Samples.assignment(agent)),
                new LedgerCommand.StepCheckpoint(key, agent, 1, Blob.of(new byte[1])),
                Fixtures.stepFinished(key, agent, LedgerCommand.Ending.SUCCEEDED, 0, result, false, 1, ""));
    }

    @Test
    void eachLimitOfASpecNamesTheValueAndTheFix() {
        assertNull(TaskLimits.problem(spec(items("p", 10_000, "x".repeat(104), 0))));
        assertEquals("subtasks: they have 10001 runs together, allowed are 10000; split the task, or let one item"
                + " stand for several", TaskLimits.problem(spec(items("p", 10_000, "i", 0), items("q", 0, "", 0))));
        assertEquals("subtasks: their items have 1060000 bytes together, allowed are 1048576; move what the items have"
                + " in common into the script, or split the task",
                TaskLimits.problem(spec(items("p", 10_000, "é".repeat(53), 0))));
        assertEquals("subtasks: they may need 1024 Jobs at once, allowed are 1023; set a lower parallelism",
                TaskLimits.problem(spec(items("p", 1_024, "i", 0)).toBuilder().place(StepPlace.FOREIGN_JOB).build()));
        assertNull(
                TaskLimits.problem(spec(items("p", 10_000, "i", 50)).toBuilder().place(StepPlace.FOREIGN_JOB).build()));
    }

    @Test
    void aTaskIsRunningBetweenItsSteps() {
        submit(2);
        assertEquals(TaskPhase.PENDING, ledger.task("t").phase());
        run(0, "");
        assertEquals(TaskPhase.RUNNING, ledger.task("t").phase());
        assertEquals(List.of(), ledger.state("t").agents(), "no agent counts as busy with it");
        assertTrue(ledger.task("t").waits(), "the autoscaler counts it among the pending tasks");
        ledger.apply(new LedgerCommand.Update("t", 2, true, 50));
        assertEquals(TaskPhase.SUSPENDED, ledger.task("t").phase());
    }

    @Test
    void theStateOfTenThousandItemsIsSmall() {
        submit(10_000);
        IntStream.range(0, 10_000).forEach(item -> run(item, "result " + item));
        var state = ledger.state("t");
        assertEquals(TaskPhase.COMPLETED, state.phase());
        assertEquals(List.of(10_000, 10_000, 128, 32), List.of(state.attempts(), state.subtasks().getFirst().done(),
                state.agents().size(), state.subtasks().getFirst().agents().size()));
        assertTrue(state.resultTruncated());
        var result = String.valueOf(state.result());
        assertTrue(result.startsWith("[\"result 0\", \"result 1\", "));
        assertEquals("\"result 2257\", \"[... 7742 more]\"]", result.substring(result.lastIndexOf("\"result")));
        assertTrue(state.toString().length() < 64 * 1024);
        assertTrue(ledger.task("t").steps().stream().allMatch(step -> step.checkpoint() == null));
    }

    @Test
    void theResultThatExceedsTheLimitFailsItsStep() {
        submit(2_000);
        var result = "x".repeat(64 * 1024);
        IntStream.range(0, 1_024).forEach(item -> run(item, result));
        assertEquals(TaskPhase.RUNNING, ledger.task("t").phase());
        run(1_024, "x");
        assertEquals(TaskPhase.FAILED, ledger.task("t").phase());
        assertEquals(
                "1 of 2000 items of p failed (i); subtask p (i) failed: its result of 1 bytes is dropped, because the results of a task may have"
                        + " 64 MiB together; print less, or keep results in the shared memory",
                ledger.state("t").message());
    }
}
