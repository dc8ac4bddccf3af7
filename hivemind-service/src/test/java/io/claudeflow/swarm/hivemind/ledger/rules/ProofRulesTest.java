package io.claudeflow.swarm.hivemind.ledger.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.AnswerVote;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.Ending;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.StepFinished;
import io.claudeflow.swarm.hivemind.ledger.TaskStates;
import io.claudeflow.swarm.hivemind.ledger.patch.Jury;
import io.claudeflow.swarm.hivemind.ledger.patch.PatchSettings;
import io.claudeflow.swarm.hivemind.ledger.patch.Patches;
import io.claudeflow.swarm.hivemind.ledger.patch.Repairs;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSummary;
import io.claudeflow.swarm.hivemind.ledger.step.Blob;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.agent.WaitMessage;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.Proof;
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
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProofRulesTest {
    private final TestLedger ledger = new TestLedger();

    private void begin(int candidates, int repairs, TestFinding baseline) {
        begin(candidates, repairs, baseline, Map.of(), Map.of(), true);
    }

    private void begin(int candidates, int repairs, TestFinding baseline, Map<String, String> settings,
            Map<String, String> parameters, boolean proof) {
        var spec = TaskSpec.builder()
                .script("fix")
                .executor("llm")
                .strategy(Strategy.CONSENSUS)
                .parameters(parameters)
                .timeouts(Timeouts.of(null, null, null, null, Duration.ofMinutes(30), StepPlace.AGENT))
                .workspace(new Workspace(List.of(new Workspace.Input("", "sha256:0", null, null, null)), null, null))
                .consensus(new DecisionSettings(settings).or("candidates", "" + candidates).or("check.task", "test"))
                .build();
        var rules = VotingRules.of(VotingRules.edition(AnswerVote.rules(spec, DecisionSettings.NONE).settings()))
                .withCheckRules()
                .withRepairs(repairs);
        ledger.apply(new LedgerCommand.Lead(1, 0, 5_000),
                new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 9)), Long.MAX_VALUE),
                Samples.submit("t", TaskOrigin.KUBERNETES, spec),
                new LedgerCommand.Elect("t", proof ? rules.withProof() : rules, PatchSettings.electorate(rules)));
        report(StepKey.BASELINE, baseline);
    }

    private Task task() {
        return ledger.task("t");
    }

    private Step step(String path) {
        return Objects.requireNonNull(task().step(path));
    }

    private StepKey start(String path) {
        var key = task().key(step(path));
        ledger.apply(new LedgerCommand.Assign(key, Samples.assignment("a")), new LedgerCommand.StepStarted(key, "a"));
        return key;
    }

    /** Ends a baseline or a proof. */
    private void report(String path, TestFinding finding) {
        var key = start(path);
        ledger.apply(new StepFinished(key, "a", Ending.SUCCEEDED,
                finding == TestFinding.CHECK_PASSED ? 0 : 1, "output of " + path, false, 1, "", "",
                Fixtures.stepOutput(key.attempt(), 0, List.of(), List.of(), "", "", List.of(), List.of(), "", 0, "",
                        false, new StepOutput.Tests(finding, List.of("test_a.py"), "", "", "", "", null))));
    }

    private void round(int candidate, int bytes, TestFinding finding, boolean passes) {
        round(candidate, bytes, finding, "", passes);
    }

    private void round(int candidate, int bytes, TestFinding finding, String changedTest, boolean passes) {
        var key = start(StepKey.CANDIDATE + candidate);
        var output = Fixtures.stepOutput(key.attempt(), 0,
                List.of(new DataPiece(DataPiece.Kind.CHANGES, key.path(), key.attempt(), "d" + bytes, bytes)),
                List.of(), "", "", List.of(), List.of(), "", bytes, changedTest, false,
                new StepOutput.Tests(finding, List.of(), "", "", "", "", null));
        ledger.apply(new LedgerCommand.StepCheckpoint(key, "a", key.attempt(), Blob.of(new byte[1])),
                new StepFinished(key, "a", Ending.SUCCEEDED, 0, "done", false, 1, "", "", output));
        ledger.apply(Fixtures.stepFinished(start(StepKey.CHECK + candidate), "a",
                passes ? Ending.SUCCEEDED : Ending.FAILED, passes ? 0 : 1, "output", false,
                1, "", Patches.content(output, "", ledger.decision("t").rules())));
    }

    @Test
    void theWaitOfACandidateIsInTheTasksMessageUntilItsAttemptEnds() {
        begin(2, 0, TestFinding.CHECK_PASSED);
        var key = start(StepKey.CANDIDATE + 0);
        ledger.apply(
                new LedgerCommand.StepProgress(key, "a", null, WaitMessage.of("model gateway", "it is away"), true));
        assertTrue(String.valueOf(TaskStates.of(task(), null).progressMessage())
                .endsWith("; a step waits for the swarm's model gateway: it is away"));

        ledger.apply(new StepFinished(key, "a", Ending.FAILED, 1, "", false, 1, "", "", null));
        assertEquals(new Step.Progress(null, ""), step(StepKey.CANDIDATE + 0).progress());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCheckThatTimesOutGoesToARepairUnlessItsVoteIsOlder(boolean proof) {
        begin(1, 1, TestFinding.CHECK_PASSED, Map.of(), Map.of(), proof);
        var key = start(StepKey.CANDIDATE + 0);
        ledger.apply(new LedgerCommand.StepCheckpoint(key, "a", 1, Blob.of(new byte[1])),
                new StepFinished(key, "a", Ending.SUCCEEDED, 0, "done", false, 1, "", "", null));
        ledger.apply(new StepFinished(start(StepKey.CHECK + 0), "a", Ending.TIMED_OUT, 143,
                "", false, 1, "too slow", "", null));

        assertEquals(List.of(proof ? "candidate/0" : "check/0"), open());
    }

    private List<String> open() {
        return task().steps().stream().skip(1).filter(step -> step.end() == null).map(Step::path).toList();
    }

    /** Ends the run with invalid files if there is one, and returns the task's message and the reason of its proof. */
    private String outcome() {
        open().stream()
                .filter(path -> path.startsWith(StepKey.INVALID))
                .forEach(path -> report(path, TestFinding.UNKNOWN));
        var proof = TaskStates.of(task(), null).output().proof();
        return TaskStates.of(task(), null).message() + (proof == null ? "" : " (" + proof.reason() + ")");
    }

    @Test
    void theSlowestPatchWinsAgainstTwoEqualOnesIfItAloneIsProven() {
        begin(3, 2, TestFinding.CHECK_PASSED);
        round(0, 5, TestFinding.TESTS_AND_FIX, true);
        round(1, 5, TestFinding.TESTS_AND_FIX, true);
        assertEquals(List.of("candidate/2", "check/proof-0"), open());
        report("check/proof-0", TestFinding.CHECK_PASSED);
        assertEquals(List.of("candidate/2"), open());
        round(2, 900, TestFinding.TESTS_AND_FIX, true);
        report("check/proof-2", TestFinding.CHECK_FAILED);
        assertEquals(List.of(), open());
        assertEquals("candidate/2 was chosen; 3 of 3 candidates passed the check (TestsFailWithoutFix)", outcome());
        assertEquals(new Proof(true, Proof.TESTS_FAIL_WITHOUT_FIX,
                "Proven: the patch's tests in test_a.py fail without its fix, and pass with it.", List.of("test_a.py"),
                null, null), TaskStates.of(task(), null).output().proof());
        assertEquals(List.of(), TaskStates.of(task(), null).output().warnings());
        var vote = VoteSummary.of(task(), null);
        assertEquals("it is the only candidate that had a proven patch", vote.reason());
        assertEquals("output of check/proof-2", vote.proofOutput());
    }

    @Test
    void aProvenMajorityStopsTheOthers() {
        begin(3, 2, TestFinding.CHECK_PASSED);
        round(0, 5, TestFinding.TESTS_AND_FIX, true);
        round(1, 5, TestFinding.TESTS_AND_FIX, true);
        report("check/proof-0", TestFinding.CHECK_FAILED);
        assertEquals(
                "candidate/0 was chosen; 2 of 3 candidates passed the check, and 1 was stopped (TestsFailWithoutFix)",
                outcome());
    }

    @Test
    void aVoteOfRelease040StopsForAnUnprovenMajority() {
        begin(3, 2, TestFinding.CHECK_PASSED, Map.of(), Map.of(), false);
        round(0, 5, TestFinding.TESTS_AND_FIX, true);
        round(1, 5, TestFinding.TESTS_AND_FIX, true);
        assertEquals("candidate/0 was chosen; 2 of 3 candidates passed the check, and 1 was stopped", outcome());
    }

    @ParameterizedTest
    @CsvSource({"CHECK_FAILED, TESTS_AND_FIX, '', CheckFailedBefore", "CHECK_FAILED, ONLY_TESTS, '', OnlyTests",
        "CHECK_FAILED, NO_TESTS, test_a.py, ChangesTests",
        "CHECK_PASSED, TESTS_AND_FIX, test_a.py, ChangesTests",
        "CHECK_DISTURBED, TESTS_AND_FIX, '', Inconclusive", "UNKNOWN, TESTS_AND_FIX, '', Inconclusive",
        "CHECK_PASSED, UNKNOWN, '', Inconclusive",
        "CHECK_PASSED, TESTS_PROTECTED, '', TestsProtected", "CHECK_PASSED, INSEPARABLE_TESTS, '', InseparableTests"})
    void thesePatchesGetNeitherAFurtherRunNorAFurtherRound(TestFinding baseline, TestFinding patch, String changedTest,
            String reason) {
        begin(1, 2, baseline);
        round(0, 5, patch, changedTest, true);
        assertNull(task().step("check/proof-0"));
        assertEquals("candidate/0 was chosen; 1 of 1 candidates passed the check (" + reason + ")", outcome());
        assertEquals(reason.equals("CheckFailedBefore") ? 0 : 1,
                TaskStates.of(task(), null).output().warnings().size());
    }

    @Test
    void aFailingBaselineProvesNothingAboutAnIssue() {
        begin(1, 2, TestFinding.CHECK_FAILED, Map.of(), Map.of("issue", "It is wrong."), true);
        round(0, 5, TestFinding.TESTS_AND_FIX, true);
        assertEquals("candidate/0 was chosen; 1 of 1 candidates passed the check (FailureMayBeUnrelated)", outcome());
    }

    @ParameterizedTest
    @ValueSource(strings = {"disturbed", "set-up", "hangs"})
    void aRunThatHasNotEndedByItselfProvesNothing(String how) {
        begin(1, 2, TestFinding.CHECK_PASSED);
        round(0, 5, TestFinding.TESTS_AND_FIX, true);
        switch (how) {
            case "disturbed" -> report("check/proof-0", TestFinding.CHECK_DISTURBED);
            case "set-up" -> ledger.apply(Fixtures.stepFinished(start("check/proof-0"), "a",
                    Ending.FAILED, 1, "", false, 1, "the set-up has failed"));
            default -> {
                start("check/proof-0");
                ledger.tick(121_000);
            }
        }
        assertEquals("candidate/0 was chosen; 1 of 1 candidates passed the check (Inconclusive)", outcome());
    }

    @Test
    void aProofWhoseAgentHasGoneRunsAgain() {
        begin(1, 0, TestFinding.CHECK_PASSED);
        round(0, 5, TestFinding.TESTS_AND_FIX, true);
        ledger.apply(Fixtures.stepFinished(start("check/proof-0"), "a", Ending.CANCELLED, 143, "", false, 1, ""));
        ledger.tick(60_000);
        report("check/proof-0", TestFinding.CHECK_FAILED);
        assertEquals("candidate/0 was chosen; 1 of 1 candidates passed the check (TestsFailWithoutFix)", outcome());
    }

    @Test
    void candidatesAreAskedForATestOnceAndTheNewPatchGetsItsOwnProof() {
        begin(2, 2, TestFinding.CHECK_PASSED);
        round(0, 5, TestFinding.TESTS_AND_FIX, true);
        report("check/proof-0", TestFinding.CHECK_PASSED);
        round(1, 6, TestFinding.NO_TESTS, false);
        assertEquals(List.of("candidate/0", "candidate/1"), open());
        assertEquals(Optional.of(
                "attempt 1 has passed, but the check also passes with the patch's tests in test_a.py and without its other changes"),
                Repairs.testRequest(step("candidate/0")));
        assertEquals("", Repairs.checkReport(task(), step("candidate/0")));
        assertEquals(Optional.empty(), Repairs.testRequest(step("candidate/1")));
        round(0, 7, TestFinding.TESTS_AND_FIX, true);
        round(1, 4, TestFinding.NO_TESTS, true);
        report("check/proof-0", TestFinding.CHECK_FAILED);
        assertEquals("candidate/0 was chosen; 2 of 2 candidates passed the check in 2 rounds (TestsFailWithoutFix)",
                outcome());
    }

    @ParameterizedTest
    @CsvSource({"0, ''", "2, ' in 2 rounds'"})
    void workThatNeedsNoTestWinsWithAWarning(int repairs, String rounds) {
        begin(1, repairs, TestFinding.CHECK_PASSED);
        while (open().contains("candidate/0")) {
            round(0, 5, TestFinding.NO_TESTS, true);
        }
        assertEquals("candidate/0 was chosen; 1 of 1 candidates passed the check" + rounds + " (NoTest)", outcome());
        assertEquals(List.of("Not proven: the patch adds no test, and the check passes without the patch too."),
                TaskStates.of(task(), null).output().warnings());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPatchThatHasPassedIsNotLostToTheRequestForATest(boolean modelFails) {
        begin(1, 2, TestFinding.CHECK_PASSED);
        round(0, 5, TestFinding.NO_TESTS, true);
        if (modelFails) {
            ledger.apply(Fixtures.stepFinished(start("candidate/0"), "a", Ending.BUDGET_SPENT,
                    -1, "", false, 1, "no tokens"));
        } else {
            round(0, 6, TestFinding.TESTS_AND_FIX, false);
            assertFalse(Repairs.withdrawsTest(step("candidate/0")));
            round(0, 7, TestFinding.TESTS_AND_FIX, false);
        }
        assertTrue(Repairs.withdrawsTest(step("candidate/0")));
        round(0, 5, TestFinding.NO_TESTS, true);
        assertEquals("candidate/0 was chosen; 1 of 1 candidates passed the check in " + (modelFails ? 3 : 4)
                + " rounds (NoTest)", outcome());
        assertTrue(TaskStates.of(task(), null).output().warnings().getLast().contains("its earlier patch counts"));
    }

    @ParameterizedTest
    @CsvSource({"0, ''", "6, test_a.py"})
    void aCandidateThatUndoesItsFixOrWeakensATestReturnsToItsPatch(int bytes, String changedTest) {
        begin(1, 2, TestFinding.CHECK_PASSED);
        round(0, 5, TestFinding.NO_TESTS, true);
        round(0, bytes, TestFinding.TESTS_AND_FIX, changedTest, true);
        assertTrue(Repairs.withdrawsTest(step("candidate/0")));
        round(0, 5, TestFinding.NO_TESTS, true);
        assertEquals("candidate/0 was chosen; 1 of 1 candidates passed the check in 3 rounds (NoTest)", outcome());
    }

    @Test
    void noTestIsAskedForOnceAThirdOfTheDeadlineIsOver() {
        begin(1, 2, TestFinding.CHECK_PASSED);
        ledger.tick(Duration.ofMinutes(11).toMillis());
        round(0, 5, TestFinding.NO_TESTS, true);
        assertEquals("candidate/0 was chosen; 1 of 1 candidates passed the check (NoTest)", outcome());
    }

    @Test
    void aBaselineThatLacksTheAnswerProvesNothing() {
        begin(1, 2, TestFinding.CHECK_FAILED, Map.of("check.task", "test -n \"$ANSWER\""), Map.of(), true);
        round(0, 5, TestFinding.NO_TESTS, true);
        assertEquals("candidate/0 was chosen; 1 of 1 candidates passed the check (Inconclusive)", outcome());
    }

    @ParameterizedTest
    @CsvSource({"stopIfPassing, CHECK_PASSED, COMPLETED", "stopIfMissing, CHECK_LACKS_DEPENDENCY, FAILED"})
    void aTaskMayStopAfterItsBaseline(String field, TestFinding baseline, TaskPhase phase) {
        begin(1, 2, baseline, Map.of(field, "true"), Map.of(), true);
        assertEquals(phase, task().phase());
        assertTrue(outcome().endsWith("consensus." + field + " is set"), outcome());
    }

    @ParameterizedTest
    @CsvSource({"stopIfPassing, CHECK_PASSED, ''", "stopIfMissing, CHECK_FAILED, ''",
        "stopIfMissing, CHECK_LACKS_DEPENDENCY, CheckLacksDependency"})
    void onlyAStopForAMissingDependencyHasThatCode(String field, TestFinding baseline, String code) {
        begin(1, 2, baseline, Map.of(field, "true"), Map.of(), true);
        assertEquals(code, String.join(",", TaskStates.of(task(), null).output().codes()));
    }

    @ParameterizedTest
    @CsvSource({"stopIfPassing, CHECK_LACKS_DEPENDENCY", "stopIfMissing, CHECK_FAILED"})
    void anyOtherFailingBaselineGoesOnAndProvesThePatch(String field, TestFinding baseline) {
        begin(1, 2, baseline, Map.of(field, "true"), Map.of(), true);
        round(0, 5, TestFinding.NO_TESTS, true);
        assertEquals("candidate/0 was chosen; 1 of 1 candidates passed the check (CheckFailedBefore)", outcome());
    }

    @Test
    void aRequiredProofFailsTheTask() {
        begin(1, 0, TestFinding.CHECK_PASSED, Map.of("requireProof", "true"), Map.of(), true);
        round(0, 5, TestFinding.ONLY_TESTS, true);
        assertEquals(TaskPhase.FAILED, task().phase());
        assertEquals(
                "1 of 1 candidates passed the check, but no patch is proven, and consensus.requireProof demands that; candidate/0: the patch changes only tests, so it has no fix to prove",
                outcome());
    }

    @Test
    void aRequiredProofThatIsImpossibleCostsNoTokens() {
        begin(1, 2, TestFinding.CHECK_FAILED, Map.of("requireProof", "true"), Map.of("issue", "It is wrong."), true);
        assertEquals(
                "no candidate has run; consensus.requireProof cannot be met, because the check fails before any change, which may be unrelated to the issue",
                outcome());
    }

    /** The first ballot is one of release 0.5.0, which has no code. */
    @ParameterizedTest
    @CsvSource({"judge-1, the judge gave no verdict: it is not JSON", "judge-1/NoVerdict, any other words"})
    void judgesWithoutAVerdictAbstainAndTheChoiceIsCalledArbitrary(String ballotId, String reason) {
        begin(3, 0, TestFinding.CHECK_FAILED);
        for (int candidate = 0; candidate < 3; candidate++) {
            round(candidate, 9 - candidate, TestFinding.NO_TESTS, true);
        }
        for (int judge = 0; judge < 3; judge++) {
            ledger.apply(new LedgerCommand.CastBallot("t", StepKey.CANDIDATE + judge, List.of(), ballotId, reason, 0));
        }
        assertEquals("candidate/2 was chosen; 3 of 3 candidates passed the check (CheckFailedBefore)", outcome());
        assertEquals(List.of(
                "3 judges gave no verdict and abstained, so the choice among the patches of the best rank was arbitrary; see swarm decision explain"),
                TaskStates.of(task(), null).output().warnings());
    }

    @Test
    void theMostCommonPatchGetsTheBallotsOfItsAuthorsAndAllOthersJudge() {
        begin(5, 0, TestFinding.CHECK_FAILED);
        round(0, 5, TestFinding.NO_TESTS, true);
        round(1, 6, TestFinding.NO_TESTS, true);
        round(2, 7, TestFinding.NO_TESTS, true);
        round(3, 7, TestFinding.NO_TESTS, true);
        round(4, 8, TestFinding.NO_TESTS, false);
        var voters = ledger.decision("t").electorate();
        var jury = new Jury(ledger.decision("t"), task(), answer -> answer);

        assertTrue(jury.needsJudges());
        assertEquals(List.of(-1, -1, 2, 2, -1),
                voters.stream().map(voter -> jury.ownChoice(voter).orElse(-1)).toList());
        assertEquals(List.of(2, 0), jury.shown(voters.get(1)));
        assertEquals(List.of(1, 2, 0), jury.shown(voters.get(4)));
    }
}
