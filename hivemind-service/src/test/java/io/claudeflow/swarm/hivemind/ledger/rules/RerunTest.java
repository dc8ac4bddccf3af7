package io.claudeflow.swarm.hivemind.ledger.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.TaskStates;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.StepSummary;
import io.claudeflow.swarm.hivemind.ledger.task.TaskLimits;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.Retries;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskOutput;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reruns and items from results, with one agent whose runs the test decides. */
class RerunTest {
    private static final Subtask LIST = Fixtures.subtask("list", "ls", List.of(), null, null, List.of(), 0, false);
    private static final Subtask EACH = Fixtures.subtask("each", "wc", List.of(), null, null, List.of(), 0, false);

    private final TestLedger ledger = new TestLedger();

    private void submit(String script, int retries, boolean failFast, Subtask... subtasks) {
        ledger.apply(new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null),
                Samples.submit("t", TaskOrigin.KUBERNETES,
                        TaskSpec.builder()
                                .script(script)
                                .retries(Retries.of(retries, null, OnLost.RETRY))
                                .workflow(new Workflow(List.of(subtasks), failFast))
                                .build()));
    }

    private void run(String path, int exitCode) {
        var task = ledger.task("t");
        var key = task.key(Objects.requireNonNull(task.step(path)));
        assertEquals(new LedgerResult.Verdict(LedgerResult.Verdict.Kind.STORED),
                ledger.apply(new LedgerCommand.Assign(key, Samples.assignment("a")),
                        Fixtures.stepFinished(key, "a",
                                exitCode == 0 ? LedgerCommand.Ending.SUCCEEDED : LedgerCommand.Ending.FAILED,
                                exitCode, "#" + key.attempt(), false, 5,
                                exitCode == 0 ? "" : "exit code " + exitCode + ": bad")));
    }

    private LedgerResult rerun(long generation, boolean all) {
        return ledger.apply(new LedgerCommand.Rerun("t", generation, all, Map.of("round", String.valueOf(generation)),
                List.of(), null, Map.of(), false, List.of()));
    }

    private List<String> waiting() {
        return ledger.task("t")
                .steps()
                .stream()
                .filter(step -> step.phase() == StepPhase.WAITING)
                .map(Step::path)
                .toList();
    }

    @Test
    void onlyWhatDidNotCompleteRunsAgainAndARepeatedCommandChangesNothing() {
        submit("", 0, true, EACH.each(List.of("a", "b", "c")));
        run("sub/each/0", 0);
        run("sub/each/1", 3);
        rerun(2, false);
        assertEquals(List.of("sub/each/1", "sub/each/2"), waiting());
        run("sub/each/1", 0);
        run("sub/each/2", 0);
        rerun(2, true);
        assertEquals("[\"#1\", \"#2\", \"#1\"]", ledger.state("t").result());
        assertEquals(Map.of("round", "2"), ledger.task("t").spec().parameters());
        assertInstanceOf(LedgerResult.Refused.class, rerun(3, false));
        rerun(3, true);
        assertEquals(3, waiting().size());
        assertInstanceOf(LedgerResult.Refused.class, rerun(4, true));
    }

    @Test
    void aRerunHasAllRetriesAgain() {
        submit("x", 1, true);
        for (int round = 2; round <= 3; round++) {
            run("", 1);
            ledger.tick(60_000);
            run("", 1);
            assertEquals("ended with exit code 1: bad", ledger.state("t").message());
            rerun(round, false);
        }
        assertEquals(4, ledger.state("t").attempts());
    }

    @Test
    void theMessageAlsoCountsAnItemThatStillWaitedForItsRetry() {
        submit("", 1, true, EACH.each(List.of("a", "b", "c")));
        run("sub/each/0", 3);
        ledger.tick(60_000);
        run("sub/each/1", 4);
        run("sub/each/0", 3);
        var task = ledger.task("t");
        assertEquals("2 of 3 items failed (a, b); item a failed: ended with exit code 3: bad",
                TaskStates.of(task, null).message());
        assertEquals(new TaskOutput.Items(3, 2, 0, "item a failed: ended with exit code 3: bad", null),
                TaskStates.of(task, null).output().items());
        assertEquals(new StepSummary("each", "b", "Failed", Samples.assignment("a").agentName(), 1, "5ms", 4, null,
                false, "ended with exit code 4: bad", null, "sub/each/1", null, null, null, null),
                StepSummary.of(task, task.steps().get(2)));
        assertEquals("Cancelled", StepSummary.of(task, task.steps().get(3)).phase());
    }

    @ParameterizedTest
    @CsvSource({"llm, Completed", "shell, Cancelled"})
    void anAnswerThatArrivesDuringACancellationIsListedButNotTheOutputOfAStoppedScript(String executor, String phase) {
        ledger.apply(new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null),
                Samples.submit("t", TaskOrigin.KUBERNETES, TaskSpec.builder()
                        .script("")
                        .executor(executor)
                        .workflow(new Workflow(List.of(EACH.each(List.of("a", "b"))), false))
                        .build()));
        var key = ledger.task("t").key(Objects.requireNonNull(ledger.task("t").step("sub/each/0")));
        ledger.apply(new LedgerCommand.Assign(key, Samples.assignment("a")), new LedgerCommand.Cancel("t", "enough"),
                Fixtures.stepFinished(key, "a", LedgerCommand.Ending.CANCELLED, 0, "{}", false, 5, ""));

        var task = ledger.task("t");
        assertEquals(List.of(phase, "Cancelled"),
                task.steps().stream().skip(1).map(step -> StepSummary.of(task, step).phase()).toList());
    }

    @Test
    void aBudgetThatHasEndedAnItemIsAFieldOfItsRunAndACodeOfItsTask() {
        submit("", 0, true, EACH.each(List.of("a")));
        var key = ledger.task("t").key(Objects.requireNonNull(ledger.task("t").step("sub/each/0")));
        ledger.apply(new LedgerCommand.Assign(key, Samples.assignment("a")),
                Fixtures.stepFinished(key, "a", LedgerCommand.Ending.BUDGET_SPENT, -1, "", false, 5,
                        "the task's budget of 10 tokens is spent (12 were used)"));

        var task = ledger.task("t");
        assertEquals("TaskTokens", StepSummary.of(task, task.steps().get(1)).spentBudget());
        assertEquals(List.of("BudgetSpent"), TaskStates.of(task, null).output().codes());
    }

    @Test
    void listedItemsStayUnlessTheListIsMadeAgainAndNoAttemptGetsAnOldNumber() {
        submit("", 0, false, LIST, EACH.from("list"));
        run("sub/list", 0);
        var items = new LedgerCommand.ListItems("t", "each", List.of("a", "b"));
        ledger.apply(items, new LedgerCommand.ListItems("t", "each", List.of("late")));
        run("sub/each/0", 0);
        run("sub/each/1", 1);
        rerun(2, false);
        assertEquals(List.of("sub/each/1"), waiting());
        run("sub/each/1", 0);
        rerun(3, true);
        ledger.apply(items);
        assertEquals(List.of("sub/list"), waiting());
        run("sub/list", 0);
        ledger.apply(new LedgerCommand.ListItems("t", "each", List.of("z")));
        run("sub/each/0", 0);
        assertEquals("[\"#3\"]", ledger.state("t").result());
    }

    @Test
    void moreItemsThanTheTaskHasRoomForFailTheSubtask() {
        submit("", 0, true, LIST, EACH.from("list"));
        run("sub/list", 0);
        ledger.apply(new LedgerCommand.ListItems("t", "each", Collections.nCopies(TaskLimits.RUNS, "i")));
        assertTrue(String.valueOf(ledger.state("t").message()).contains("10001 runs together"));
    }
}
