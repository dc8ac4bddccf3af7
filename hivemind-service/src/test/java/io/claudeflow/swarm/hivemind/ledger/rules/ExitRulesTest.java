package io.claudeflow.swarm.hivemind.ledger.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.Ending;
import io.claudeflow.swarm.hivemind.ledger.TaskStates;
import io.claudeflow.swarm.hivemind.ledger.task.Outcome;
import io.claudeflow.swarm.hivemind.ledger.task.PendingOutcome;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.Retries;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Timeouts;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExitRulesTest {
    private final TestLedger ledger = new TestLedger();

    @BeforeEach
    void submit() {
        ledger.apply(new LedgerCommand.Lead(1, 0, 5_000),
                new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 100)), Long.MAX_VALUE));
        ledger.apply(Samples.submit("t", TaskOrigin.KUBERNETES,
                TaskSpec.builder().script("work").onExit("clean").retries(Retries.of(0, null, OnLost.RETRY)).build()));
    }

    private void run(String path, Ending ending) {
        var key = ledger.task("t").key(Objects.requireNonNull(ledger.task("t").step(path)));
        ledger.apply(new LedgerCommand.Assign(key, Samples.assignment("a")));
        ledger.apply(Fixtures.stepFinished(key, "a", ending, ending == Ending.FAILED ? 3 : 0, "of " + path,
                false, 1, ""));
    }

    private Outcome outcome() {
        return Objects.requireNonNull(ledger.task("t").outcome());
    }

    @ParameterizedTest
    @CsvSource({"SUCCEEDED, SUCCEEDED, Completed, COMPLETED,", "FAILED, SUCCEEDED, Failed, FAILED, ExitCode",
        "SUCCEEDED, FAILED, Completed, FAILED, OnExitFailed", "FAILED, FAILED, Failed, FAILED, ExitCode"})
    void noFailureIsHiddenAlsoInARerun(Ending work, Ending exit, String told, TaskPhase phase, String reason) {
        for (int round = 1; round <= 2; round++) {
            run("", work);
            assertEquals(TaskPhase.RUNNING, ledger.task("t").phase());
            assertEquals(told, PendingOutcome.variables(ledger.task("t")).get("SWARM_PHASE"));
            run(StepKey.EXIT, exit);
            assertEquals(Arrays.asList(phase, reason, "of ", round), Arrays.asList(outcome().phase(),
                    outcome().reason(), outcome().result(), ledger.state("t").attempts()));
            assertEquals(exit == Ending.FAILED, String.valueOf(outcome().message()).contains("onExit failed"));
            ledger.apply(new LedgerCommand.Rerun("t", round + 1L, true, Map.of(), List.of(), null, Map.of(), false,
                    List.of()));
        }
    }

    @Test
    void itEndsByItsDeadlineButNotByACancellation() {
        run("", Ending.SUCCEEDED);
        ledger.apply(new LedgerCommand.Cancel("t", "too late"));
        assertNull(ledger.task("t").outcome());
        ledger.tick(ExitRules.DEADLINE.toMillis());
        assertEquals("completed, but onExit failed: it was not done within its deadline of 15m",
                outcome().message());
    }

    @Test
    void itDoesNotRunForATaskThatIsCancelledBeforeItsStart() {
        ledger.apply(new LedgerCommand.Cancel("t", "not needed"));
        assertEquals("not needed; onExit has not run", outcome().message());
    }

    @Test
    void aRetryDoesNotRepeatWorkThatHasCompleted() {
        run("", Ending.SUCCEEDED);
        run(StepKey.EXIT, Ending.FAILED);
        ledger.apply(new LedgerCommand.Rerun("t", 2, false, Map.of(), List.of(), null, Map.of(), false, List.of()),
                new LedgerCommand.Update("t", 3, true, 50));
        run(StepKey.EXIT, Ending.SUCCEEDED);
        assertEquals(Arrays.asList(TaskPhase.COMPLETED, "completed", "of "),
                Arrays.asList(outcome().phase(), outcome().message(), outcome().result()));
    }

    @Test
    void aRestoreDoesNotRunItAgain() {
        run("", Ending.SUCCEEDED);
        var restored = TaskStates.of(RestoredLedger.of(ledger.image(), 2, Instant.EPOCH).tasks().getFirst(), null);
        assertEquals(
                "completed, but onExit failed: the swarm was restored from a backup, and the task may have run since",
                restored.message());
    }

    @Test
    void aVoteThatNeverBeganHasAState() {
        var timeouts = Timeouts.of(null, Duration.ofSeconds(1), null, null, null, StepPlace.AGENT);
        ledger.apply(Samples.submit("v", TaskOrigin.KUBERNETES,
                ledger.task("t").spec().toBuilder().strategy(Strategy.CONSENSUS).timeouts(timeouts).build()));
        ledger.tick(1_000);
        ledger.tick(60_000);
        assertNull(ledger.task("v").outcome());
        ledger.tick(ExitRules.DEADLINE.toMillis());
        assertEquals("QueueTimeout", ledger.state("v").reason());
    }

    @ParameterizedTest
    @CsvSource({"any words, true", "the swarm was restored from a backup, false"})
    void aRestoreStopsItByItsFlagOrByTheReleasedSentence(String reason, boolean byRestore) {
        run("", Ending.SUCCEEDED);
        ledger.apply(new LedgerCommand.Cancel("t", reason,
                byRestore ? Task.TerminationRequest.Kind.RESTORED : Task.TerminationRequest.Kind.CANCEL));
        assertEquals(TaskPhase.FAILED, outcome().phase());
    }
}
