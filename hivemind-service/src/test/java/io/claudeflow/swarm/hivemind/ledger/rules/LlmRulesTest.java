package io.claudeflow.swarm.hivemind.ledger.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.hivemind.ledger.AnswerVote;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.llm.Pause;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.llm.DecidedApproval;
import io.claudeflow.swarm.mesh.llm.LlmState;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LlmRulesTest {
    private static final String CHILD = "t//1/1";
    private static final TaskSpec SPEC = TaskSpec.builder().executor("llm").script("ask").build();
    private static final LlmState.Approval DELETE = new LlmState.Approval("id", "docs.delete", "{\"page\":1}");

    private final TestLedger ledger = new TestLedger();

    @BeforeEach
    void aTaskRuns() {
        ledger.apply(new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null),
                Samples.submit("t", TaskOrigin.KUBERNETES, SPEC));
        assign("t", 1);
    }

    private void assign(String task, int attempt) {
        assertInstanceOf(LedgerResult.Done.class,
                ledger.apply(new LedgerCommand.Assign(new StepKey(task, "", attempt), Samples.assignment("a"))));
    }

    private void pause(String task, LlmState.Approval call, String... awaited) {
        ledger.apply(new LedgerCommand.PauseStep(new StepKey(task, "", 1), "a", call, List.of(awaited)));
    }

    private void delegate() {
        ledger.apply(Samples.submit(CHILD, TaskOrigin.CLIENT, SPEC), count(1, "t", 0));
        pause("t", new LlmState.Approval("wait", "", ""), CHILD);
    }

    private static LedgerCommand count(long id, String task, long period) {
        return new LedgerCommand.CountUsage(id, task, new TokenUsage(1, 10, 0, 5), period, List.of());
    }

    private LedgerView view() {
        return new LedgerView(ledger.image(), Step.NEVER);
    }

    private long tokens(String account) {
        return Objects.requireNonNull(view().llm().account(account)).usage().tokens();
    }

    private boolean mayCall(long id, String arguments) {
        return ledger.apply(new LedgerCommand.UseApproval(id, new StepKey("t", "", 2), DELETE.tool(),
                arguments)) instanceof LedgerResult.Done;
    }

    @Test
    void aCallCountsOnceAndTheSwarmsCountBeginsAgainInEachPeriod() {
        ledger.apply(count(1, "t", 100), count(1, "t", 100), count(2, "t", 100));
        assertEquals(List.of(30L, 30L), List.of(tokens("t"), tokens(Account.SWARM)));
        ledger.apply(count(3, "t", 200));
        assertEquals(List.of(45L, 15L), List.of(tokens("t"), tokens(Account.SWARM)));
    }

    @Test
    void aCallOfAPartCountsForThatPartAndForItsTask() {
        var usage = new TokenUsage(1, 10, 0, 5);
        ledger.apply(count(1, "t", 0), new LedgerCommand.CountUsage(2, "t", usage, 0, List.of(), "part/0"),
                new LedgerCommand.CountUsage(3, "t", usage, 0, List.of(), "part/1"),
                new LedgerCommand.CountUsage(4, "t", usage, 0, List.of(), "part/0"));

        var account = Objects.requireNonNull(view().llm().account("t"));
        assertEquals(List.of(30L, 15L, 0L),
                Stream.of("part/0", "part/1", "part/2").map(part -> account.part(part).usage().tokens()).toList());
        assertEquals(60, tokens("t"));
        assertEquals(List.of(), Objects.requireNonNull(view().llm().account(Account.SWARM)).parts());
    }

    @Test
    void anAccountLastsAsLongAsAnyOfItsTasks() {
        ledger.apply(Samples.submit(CHILD, TaskOrigin.CLIENT, SPEC), count(1, "t", 0),
                Samples.finished("t", 1, "a", LedgerCommand.Ending.SUCCEEDED));
        ledger.apply(new LedgerCommand.Sweep(Set.of(), Long.MAX_VALUE), count(2, CHILD, 0));
        assertNull(ledger.find("t"));
        assertEquals(30, tokens("t"));
        ledger.apply(new LedgerCommand.Cancel(CHILD, "enough"));
        ledger.tick(Duration.ofHours(2).toMillis());
        assertEquals(List.of(Account.SWARM), ledger.image().llm().accounts().stream().map(Account::id).toList());
    }

    @Test
    void anApprovalHoldsForOneCallWithTheSameArguments() {
        pause("t", DELETE);
        var waiting = view().state(ledger.task("t"));
        assertEquals(
                List.of(TaskPhase.SUSPENDED, List.of(),
                        new LlmState(TokenUsage.NONE, List.of(DELETE), List.of(), List.of())),
                Arrays.asList(waiting.phase(), ledger.task("t").holders(), waiting.llm()));
        assertFalse(mayCall(1, DELETE.arguments()));
        // Suspending and resuming the task does not end the pause.
        ledger.apply(new LedgerCommand.Update("t", 2, true, 50), new LedgerCommand.Update("t", 3, false, 50));
        assertEquals(StepPhase.SUSPENDED, ledger.step("t").phase());
        ledger.apply(new LedgerCommand.DecideApproval("t", "id", true, "ada", "", true));
        assign("t", 2);
        assertEquals(0, ledger.step("t").charged());
        assertEquals(List.of(false, true, true, false),
                List.of(mayCall(1, "{\"page\":2}"), mayCall(2, DELETE.arguments()), mayCall(2, DELETE.arguments()),
                        mayCall(3, DELETE.arguments())));
    }

    @Test
    void aRejectionIsFinal() {
        pause("t", DELETE);
        ledger.apply(new LedgerCommand.DecideApproval("t", "id", false, "ada", "no", true));
        assertInstanceOf(LedgerResult.Refused.class,
                ledger.apply(new LedgerCommand.DecideApproval("t", "id", true, "bob", "", true)));
        assign("t", 2);
        assertFalse(mayCall(1, DELETE.arguments()));
    }

    @Test
    void aStepWaitsForItsTasksWithoutAnAgentAndShowsTheirApprovals() {
        delegate();
        assign(CHILD, 1);
        pause(CHILD, DELETE);
        assertEquals(List.of(DELETE), Objects.requireNonNull(view().state(ledger.task("t")).llm()).approvals());
        ledger.apply(new LedgerCommand.DecideApproval("t", "id", true, "ada", "", true));
        assign(CHILD, 2);
        ledger.apply(Samples.finished(CHILD, 2, "a", LedgerCommand.Ending.SUCCEEDED));
        assertEquals(StepPhase.WAITING, ledger.step("t").phase());
        assertEquals(List.of(Map.of(CHILD, "out of 2")),
                ledger.image().llm().pauses().stream().map(Pause::results).toList());
    }

    @Test
    void cancellingATaskCancelsThoseThatItWaitsFor() {
        delegate();
        ledger.apply(new LedgerCommand.Cancel("t", "enough"));
        assertEquals(List.of(TaskPhase.CANCELLED, TaskPhase.CANCELLED),
                List.of(ledger.task("t").phase(), ledger.task(CHILD).phase()));
        assertEquals(List.of(), ledger.image().llm().pauses());
    }

    @Test
    void aSpentBudgetIsNotRetried() {
        ledger.apply(Samples.finished("t", 1, "a", LedgerCommand.Ending.BUDGET_SPENT));
        assertEquals("BudgetSpent", ledger.state("t").reason());
        assertEquals(List.of("BudgetSpent"), ledger.state("t").output().codes());
    }

    @Test
    void threeModelsAnswerUnlessTheTaskAsksForAnotherNumber() {
        var five = SPEC.toBuilder().consensus(new DecisionSettings(Map.of("candidates", "5"))).build();
        assertEquals(List.of("3", "5"), Stream.of(SPEC, five)
                .map(spec -> AnswerVote.rules(spec, DecisionSettings.NONE).settings().fields().get("voters.max"))
                .toList());
    }

    @Test
    void thousandsOfApprovalsStaySmallAndLoseNoPerson() {
        var account = Account.empty("t");
        for (int call = 0; call < 2_000; call++) {
            account = account
                    .with(new DecidedApproval("c" + call, "shell", true, call == 1 ? "bob" : "ada", Instant.EPOCH, 1));
        }
        assertEquals(200, account.decided().size());
        assertEquals(Map.of("ada", 1_999, "bob", 1),
                account.decided()
                        .stream()
                        .collect(Collectors.toMap(DecidedApproval::by, DecidedApproval::calls, Integer::sum)));
    }
}
