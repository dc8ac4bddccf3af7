package io.claudeflow.swarm.hivemind.ledger.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.AnswerVote;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.TaskWarnings;
import io.claudeflow.swarm.hivemind.ledger.patch.PatchSettings;
import io.claudeflow.swarm.hivemind.ledger.patch.Patches;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSummary;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Timeouts;
import io.claudeflow.swarm.mesh.hivemind.Workspace;
import io.claudeflow.swarm.voting.VotingRules;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CheckRulesTest {
    private final TestLedger ledger = new TestLedger();

    private VotingRules rules = VotingRules.of(DecisionSettings.NONE);

    private void submit(int candidates, boolean baseline, boolean checkRules) {
        var spec = TaskSpec.builder()
                .script("fix")
                .strategy(Strategy.CONSENSUS)
                .timeouts(Timeouts.of(null, null, null, null, Duration.ofDays(1), StepPlace.AGENT))
                .workspace(new Workspace(List.of(new Workspace.Input("", "sha256:0", null, null, null)), null, null))
                .consensus(new DecisionSettings(
                        Map.of("candidates", "" + candidates, "check.task", "test", "baseline", "" + baseline)))
                .build();
        rules = VotingRules.of(VotingRules.edition(AnswerVote.rules(spec, DecisionSettings.NONE).settings()));
        ledger.apply(new LedgerCommand.Lead(1, 0, 5_000),
                new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 9)), Long.MAX_VALUE),
                Samples.submit("t", TaskOrigin.KUBERNETES, spec),
                new LedgerCommand.Elect("t", checkRules ? rules.withCheckRules() : rules,
                        PatchSettings.electorate(rules)));
    }

    private StepKey start(String path) {
        var key = ledger.task("t").key(Objects.requireNonNull(ledger.task("t").step(path)));
        ledger.apply(new LedgerCommand.Assign(key, Samples.assignment("a")), new LedgerCommand.StepStarted(key, "a"));
        return key;
    }

    private void run(String path, LedgerCommand.Ending ending, int exitCode) {
        ledger.apply(Fixtures.stepFinished(start(path), "a", ending, exitCode, "output", false, 1, "why"));
    }

    private void patch(int candidate, int bytes, String changedTest) {
        var path = StepKey.CANDIDATE + candidate;
        var output = new StepOutput(1, 0, List.of(new DataPiece(DataPiece.Kind.CHANGES, path, 1, "d" + bytes, bytes)),
                List.of(), "", "", List.of(), List.of(), "", bytes, changedTest, false, StepOutput.Tests.UNKNOWN, null,
                false);
        ledger.apply(new LedgerCommand.StepFinished(start(path), "a", LedgerCommand.Ending.SUCCEEDED, 0, "done", false,
                1, "", "", output));
    }

    private void passes(int candidate, int bytes, String changedTest, long millis) {
        patch(candidate, bytes, changedTest);
        checkPasses(candidate, millis);
    }

    private void checkPasses(int candidate, long millis) {
        var content = Patches.content(
                Objects.requireNonNull(ledger.task("t").step(StepKey.CANDIDATE + candidate)).output(), "",
                ledger.decision("t").rules());
        ledger.apply(Fixtures.stepFinished(start(StepKey.CHECK + candidate), "a",
                LedgerCommand.Ending.SUCCEEDED, 0, "", false, millis, "", content));
    }

    private List<String> open() {
        return ledger.task("t").steps().stream().skip(1).filter(step -> step.end() == null).map(Step::path).toList();
    }

    private String outcome() {
        return ledger.task("t").phase() + ": " + ledger.state("t").message();
    }

    /** An agent of release 0.2.0 reports a failing baseline as a failed step. */
    @ParameterizedTest
    @EnumSource(names = {"SUCCEEDED", "FAILED"})
    void candidatesBeginAfterAFailingBaseline(LedgerCommand.Ending ending) {
        submit(2, true, true);
        assertEquals(List.of("check/baseline"), open());
        run(StepKey.BASELINE, ending, 1);
        assertEquals(List.of("candidate/0", "candidate/1"), open());
    }

    @Test
    void aBaselineThatCannotStartEndsTheTaskAtOnce() {
        submit(2, true, true);
        run(StepKey.BASELINE, LedgerCommand.Ending.NOT_STARTED, 127);
        assertEquals("FAILED: no candidate has run; check/baseline: could not be started: why", outcome());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCheckThatPassedBeforeRunsOnceMoreAndCannotChangeTheWinner(boolean hangs) {
        submit(1, true, true);
        run(StepKey.BASELINE, LedgerCommand.Ending.SUCCEEDED, 0);
        passes(0, 9, "", 1);
        assertEquals(List.of("check/invalid-0"), open());
        if (hangs) {
            start("check/invalid-0");
            ledger.tick(121_000);
        } else {
            run("check/invalid-0", LedgerCommand.Ending.FAILED, 1);
        }
        assertEquals("COMPLETED: candidate/0 was chosen; 1 of 1 candidates passed the check", outcome());
    }

    @Test
    void oneFixBeatsTwoSmallerPatchesThatChangeTests() {
        submit(3, false, true);
        passes(0, 5, "test.sh", 1);
        passes(1, 5, "test.sh", 1);
        passes(2, 9, "", 1);
        assertEquals("COMPLETED: candidate/2 was chosen; 3 of 3 candidates passed the check", outcome());
        assertEquals(List.of(), TaskWarnings.of(ledger.task("t"), null));
    }

    @Test
    void aMajorityStopsTheRest() {
        submit(3, false, true);
        start("candidate/2");
        passes(0, 9, "", 1);
        passes(1, 9, "", 1);
        assertEquals("COMPLETED: candidate/0 was chosen; 2 of 3 candidates passed the check, and 1 was stopped",
                outcome());
    }

    @ParameterizedTest
    @CsvSource({"1000, 120000", "60000, 600000"})
    void otherChecksGetTenTimesAsLongFromTheirOwnStart(long passed, long limit) {
        submit(2, false, true);
        passes(0, 9, "", passed);
        ledger.tick(3 * limit);
        patch(1, 5, "");
        ledger.tick(limit / 2);
        start("check/1");
        ledger.tick(limit - 1);
        assertEquals(List.of("check/1"), open());
        ledger.tick(1);
        assertEquals("COMPLETED: candidate/0 was chosen; 1 of 2 candidates passed the check, and 1 was stopped",
                outcome());
    }

    @Test
    void aVoteOfTheEarlierReleaseKeepsItsRulesAndSaysSo() {
        submit(3, true, false);
        passes(0, 9, "", 1);
        passes(1, 9, "", 1);
        assertEquals(List.of("candidate/2"), open());
        passes(2, 9, "", 1);
        assertTrue(TaskWarnings.of(ledger.task("t"), null)
                .getFirst()
                .startsWith("the check did not run on the unchanged inputs"));
    }

    @Test
    void aDeadlineDuringTheLastRunDoesNotTakeTheWinnerAway() {
        submit(1, true, true);
        run(StepKey.BASELINE, LedgerCommand.Ending.SUCCEEDED, 0);
        passes(0, 9, "", 1);
        ledger.tick(Duration.ofDays(1).toMillis());
        assertEquals(TaskPhase.COMPLETED, ledger.task("t").phase());
        assertTrue(
                TaskWarnings.of(ledger.task("t"), null).getFirst().startsWith("it is unknown whether the check tests"));
    }

    private void retry(boolean reopensVote, Map<String, String> corrections) {
        ledger.apply(
                Fixtures.rerun("t", ledger.task("t").about().generation() + 1, false, Map.of(), List.of(),
                        null, corrections, reopensVote),
                new LedgerCommand.Elect("t", rules.withCheckRules(), PatchSettings.electorate(rules)));
    }

    private void failWithOnePatch() {
        submit(2, true, true);
        run(StepKey.BASELINE, LedgerCommand.Ending.SUCCEEDED, 1);
        patch(0, 9, "");
        run("check/0", LedgerCommand.Ending.FAILED, 5);
        run("candidate/1", LedgerCommand.Ending.BUDGET_SPENT, 1);
    }

    @Test
    void aRetryChecksStoredPatchesAgainAndContinuesTheOtherCandidates() {
        failWithOnePatch();
        retry(false, Map.of());
        assertEquals(List.of(), open(), "an entry of release 0.2.0 is refused, as it was then");
        retry(true, Map.of("check", "test -q", "setup", "npm ci"));
        assertEquals("test -q", ledger.task("t").spec().at("check/0").script());
        run(StepKey.BASELINE, LedgerCommand.Ending.SUCCEEDED, 1);
        assertEquals(List.of("candidate/1", "check/0"), open());
        checkPasses(0, 1);
        run("candidate/1", LedgerCommand.Ending.NO_ANSWER, 1);
        assertEquals("it is the only candidate that passed the check", VoteSummary.of(ledger.task("t"), null).reason());
        retry(true, Map.of("check", "true"));
        assertEquals("COMPLETED: candidate/0 was chosen; 1 of 2 candidates passed the check", outcome());
    }

    @Test
    void aCorrectedPromptRunsAllCandidatesAgain() {
        failWithOnePatch();
        retry(true, Map.of("task", "fix it well"));
        run(StepKey.BASELINE, LedgerCommand.Ending.SUCCEEDED, 1);
        assertEquals(List.of("candidate/0", "candidate/1"), open());
    }
}
