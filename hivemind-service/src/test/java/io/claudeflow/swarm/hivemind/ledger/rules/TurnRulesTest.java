package io.claudeflow.swarm.hivemind.ledger.rules;

import static io.claudeflow.swarm.hivemind.ledger.rules.TestVote.found;
import static io.claudeflow.swarm.mesh.agent.TestFinding.CHECK_FAILED;
import static io.claudeflow.swarm.mesh.agent.TestFinding.CHECK_PASSED;
import static io.claudeflow.swarm.mesh.agent.TestFinding.TESTS_AND_FIX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.TaskStates;
import io.claudeflow.swarm.hivemind.ledger.patch.Review;
import io.claudeflow.swarm.hivemind.ledger.patch.ReviewPrompt;
import io.claudeflow.swarm.hivemind.ledger.patch.StepModels;
import io.claudeflow.swarm.hivemind.ledger.patch.TurnReports;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.mesh.agent.PatchReview;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TurnRulesTest {
    private static final StepOutput.Tests NOTHING = StepOutput.Tests.UNKNOWN;
    private static final StepOutput.Tests CORRECTION = new StepOutput.Tests(TESTS_AND_FIX, List.of(), "",
            "-11\n+12", "", "", null);

    private static TestVote inTurn(Map<String, String> settings, String... models) {
        return new TestVote(new DecisionSettings(settings).or("inTurn", "true").or("repairs", "0").fields(),
                List.of(models), Map.of());
    }

    private static TestVote failing(String... models) {
        return inTurn(Map.of("stopIfPassing", "true"), models).baseline(CHECK_FAILED);
    }

    @Test
    void aProvenPatchOfTheCheapModelEndsTheTaskAfterOneReviewByTheLastModel() {
        var vote = failing("cheap", "strong");
        assertEquals(List.of("candidate/0"), vote.open());
        vote.round(0, 10, true);

        assertEquals(List.of("review/0"), vote.open());
        assertEquals("review/0 (strong) reviews the patch of candidate/0",
                TaskStates.of(vote.task(), null).progressMessage());
        vote.review(0, Review.Result.ACCEPTED);

        assertEquals("candidate/0 CheckFailedBefore", vote.result());
        assertEquals(new Proof(true, "CheckFailedBefore",
                "Proven: the check fails without the patch, and passes with it.", List.of(), "Accepted", null),
                vote.proof());
        assertEquals(List.of(TaskPhase.COMPLETED, ""), List.of(vote.task().phase(), vote.warnings()));
    }

    @Test
    void theReviewGetsThePromptTheBaselineAndThePatchButNoToolsAndNoFiles() {
        var vote = failing("cheap", "strong");
        vote.round(0, 10, true);

        var spec = ReviewPrompt.specAt(vote.task(), "review/0");

        assertEquals(Map.of("request", "fix the total", "check before the patch", "output of check/baseline", "patch",
                "diff --git a/cart.py b/cart.py\n+12\n"), spec.parameters());
        assertTrue(spec.onlyConverses("") && spec.llm().tools().isEmpty() && !spec.workspace().hasFiles());
    }

    @Test
    void aLongPatchHasAWarningUnlessTheReviewHasReadAllItsPieces() {
        var cut = failing("strong");
        cut.round(0, 40_000, true);
        assertTrue(
                String.valueOf(ReviewPrompt.specAt(cut.task(), "review/0").parameters().get("patch"))
                        .endsWith(PatchReview.CUT));
        cut.review(0, Review.Result.ACCEPTED);
        var whole = failing("strong");
        whole.round(0, 40_000, true);
        whole.review(0, Review.Result.ACCEPTED, "{\"wholePatch\":true,\"objects\":false}");

        assertTrue(cut.warnings().contains("the reviewer saw only a part of the patch"), cut.warnings());
        assertEquals("", whole.warnings());
    }

    @Test
    void theNextCandidateBeginsAfterTheRepairsAndLearnsWhyTheyDidNotCount() {
        var vote = inTurn(Map.of("repairs", "1"), "cheap", "strong").baseline(CHECK_FAILED);
        vote.round(0, 10, false);
        assertEquals(List.of("candidate/0"), vote.open());
        vote.round(0, 11, false);

        assertEquals(List.of("candidate/1"), vote.open());
        assertEquals("candidate/1 (strong) works; candidate/0 did not count, because its patch has failed the check",
                TaskStates.of(vote.task(), null).progressMessage());
        var notes = TurnReports.notesFor(vote.task(), "candidate/1").orElseThrow();
        assertTrue(
                notes.matches(
                        "(?s)Attempt 1 has changed cart.py.*11 != 12\n.*unverified.*It concluded: conclusion 0 é+…"),
                notes);
        assertTrue(notes.getBytes(StandardCharsets.UTF_8).length <= 2_048);
        vote.round(1, 12, false);
        assertEquals(List.of("candidate/1"), vote.open());
    }

    @Test
    void cheaperModelsShareAThirdOfTheBudgetAndTheReviewKeepsATenth() {
        var task = failing("a", "b", "c").task();

        assertEquals(List.of(1.0 / 3, 1.0 / 3, 0.9, 1.0),
                Stream.of("candidate/0", "candidate/1", "candidate/2", "review/0")
                        .map(path -> StepModels.budgetShare(task, path))
                        .toList());
    }

    @Test
    void afterABaselineThatPassesOnlyTheLastModelWorks() {
        var task = inTurn(Map.of(), "cheap", "strong").baseline(CHECK_PASSED).task();

        assertEquals(List.of("strong", 1, 0.9), List.of(StepModels.of(task, "candidate/0"),
                StepModels.repetition(task, "candidate/1"), StepModels.budgetShare(task, "candidate/0")));
    }

    @Test
    void anObjectionLetsTheNextCandidateTryAndEqualPatchesShareTheirReview() {
        var vote = failing();
        vote.round(0, 10, true);
        vote.review(0, Review.Result.OBJECTED);
        assertTrue(TurnReports.notesFor(vote.task(), "candidate/1").orElseThrow().contains("objects: It returns 12"));
        vote.round(1, 10, true);
        vote.round(2, 11, false);

        assertEquals("candidate/1 ReviewerObjects", vote.result());
        assertFalse(vote.proof().proven());
        assertTrue(vote.proof()
                .message()
                .startsWith("Not proven: the reviewer objects: It returns 12 for a price of 4. "));
    }

    @ParameterizedTest
    @CsvSource({"REQUESTED,candidate/0 AsRequested,false", "ACCEPTED,candidate/0 ChangesTests,true",
        "NEEDS_NO_TEST,candidate/0 ChangesTests,true", "OBJECTED,candidate/0 ChangesTests,true"})
    void aRemovedTestIsTrustedOnlyIfTheReviewerAgreesThatThePromptAsksForIt(Review.Result review, String result,
            boolean distrusted) {
        var vote = inTurn(Map.of("candidates", "1")).baseline(CHECK_FAILED);
        vote.round(0, 10, "test_a.py", removesTest(""), true, NOTHING);
        assertEquals("the patch removes test_a.py",
                ReviewPrompt.specAt(vote.task(), "review/0").parameters().get("finding"));
        vote.review(0, review);

        assertEquals(result, vote.result());
        assertEquals(distrusted, Proof.distrusts(vote.proof().reason(), vote.proof().review()));
    }

    @Test
    void aRemovedTestGetsNoReviewWithoutAPromptOrInTheLogOfAnOlderRelease() {
        var withoutPrompt = failing();
        withoutPrompt.round(0, 10, "test_a.py", removesTest(""), true, NOTHING);
        var older = inTurn(Map.of()).baseline(CHECK_FAILED);
        older.round(0, 10, "test_a.py", removesTest(null), true, NOTHING);

        assertEquals(List.of("candidate/1"), withoutPrompt.open());
        assertEquals(List.of("candidate/1"), older.open());
    }

    private static StepOutput.Tests removesTest(@Nullable String droppedCode) {
        return new StepOutput.Tests(TESTS_AND_FIX, List.of(), "removes test_a.py", "", "", "", droppedCode);
    }

    @ParameterizedTest
    @CsvSource({"REQUESTED,candidate/0 CheckFailedBefore", "ACCEPTED,candidate/0 DropsCode"})
    void aPatchThatDropsCodeIsProvenOnlyIfTheReviewerAgreesWithTheRemoval(Review.Result review, String result) {
        var vote = inTurn(Map.of("candidates", "1", "stopIfPassing", "true")).baseline(CHECK_FAILED);
        vote.round(0, 10, "",
                new StepOutput.Tests(TestFinding.NO_TESTS, List.of(), "", "", "", "", "removes `tax` from cart.py"),
                true,
                NOTHING);
        vote.review(0, review);

        assertEquals(result, vote.result());
    }

    @Test
    void aPatchWhoseReviewFailsStaysProvenAndSaysSo() {
        var vote = failing();
        vote.round(0, 10, true);
        vote.fail("review/0", LedgerCommand.Ending.NO_ANSWER, "the provider is away");

        assertEquals(Proof.UNANSWERED, vote.proof().review());
        assertTrue(vote.proof().message().startsWith("Proven, but not reviewed: "));
        assertEquals("the patch is not reviewed, because the reviewer gave no answer: the provider is away",
                vote.warnings());
    }

    @Test
    void withoutAReviewAProvenPatchWinsAtOnce() {
        var vote = inTurn(Map.of("patchReview", "false")).baseline(CHECK_FAILED);
        vote.round(0, 10, true);

        assertEquals("candidate/0 CheckFailedBefore", vote.result());
    }

    @Test
    void aModelThatChangesNoFileIsNotAskedAgainButTheNextModelIs() {
        var vote = inTurn(Map.of("repairs", "2", "candidates", "4"), "cheap", "strong").baseline(CHECK_FAILED);
        vote.round(0, 0, false);
        vote.round(1, 0, false);

        assertEquals(TaskPhase.FAILED, vote.task().phase());
        assertTrue(String.valueOf(Objects.requireNonNull(vote.task().outcome()).message())
                .startsWith(
                        "0 of 2 candidates passed the check; candidate/1 has changed no file, and says: conclusion 1"));
    }

    @Test
    void aModelWhoseProviderFailsIsPassedOverWithAWarning() {
        var vote = failing("cheap", "strong");
        vote.fail("candidate/0", LedgerCommand.Ending.FAILED, "the provider answers 500");
        vote.round(1, 10, true);
        vote.review(1, Review.Result.ACCEPTED);

        assertEquals("candidate/1 CheckFailedBefore", vote.result());
        assertEquals("candidate/0 (cheap) was passed over: ended with exit code 1: the provider answers 500",
                vote.warnings());
    }

    @Test
    void aDisputedPatchDoesNotWinWhileTheLastModelHasNotFinished() {
        var vote = failing("cheap", "strong");
        vote.round(0, 10, true);
        vote.review(0, Review.Result.OBJECTED);
        vote.fail("candidate/1", LedgerCommand.Ending.BUDGET_SPENT, "the budget is spent");

        assertEquals(
                "1 of 2 candidates passed the check, but no patch counts, and candidate/1 could not finish: the budget is spent",
                Objects.requireNonNull(vote.task().outcome()).message());
        vote.retry(Map.of());
        assertEquals(List.of(StepKey.BASELINE), vote.open());
    }

    @Test
    void aCheapModelsChangeOfTestsEndsTheTaskIfItChangesNoBehaviour() {
        var vote = failing("cheap", "strong");
        vote.round(0, 10, "test_a.py", CORRECTION, true, NOTHING);
        vote.run("check/proof-0", found(CHECK_FAILED), 1);
        vote.review(0, Review.Result.NEEDS_NO_TEST);

        assertEquals("candidate/0 CorrectsTests", vote.result());
    }

    @Test
    void theLastModelGetsAnotherAttemptIfItsProviderFails() {
        var vote = failing("strong");
        vote.fail("candidate/0", LedgerCommand.Ending.FAILED, "the provider answers 500");

        assertEquals(List.of("candidate/0"), vote.open());
    }

    @Test
    void onlyTheLastModelsCorrectionOfATestEndsTheTask() {
        var vote = inTurn(Map.of("candidates", "3"), "cheap", "strong").baseline(CHECK_FAILED);
        for (int candidate = 0; candidate < 2; candidate++) {
            vote.round(candidate, 10 + candidate, "test_a.py", CORRECTION, true, NOTHING);
            vote.run(StepKey.PROOF + candidate, found(CHECK_FAILED), 1);
            vote.review(candidate, Review.Result.ACCEPTED);
        }

        assertEquals("candidate/1 CorrectsTests", vote.result());
        assertEquals(List.of(false, "-11\n+12"), List.of(vote.proof().proven(), vote.proof().expectations()));
    }

    @Test
    void anAcceptedCorrectionBeatsAProvenPatchWithAnObjection() {
        var vote = failing("cheap", "strong");
        vote.round(0, 10, "test_a.py", CORRECTION, true, NOTHING);
        vote.run("check/proof-0", found(CHECK_FAILED), 1);
        vote.review(0, Review.Result.ACCEPTED);
        vote.round(1, 11, true);
        vote.review(1, Review.Result.OBJECTED);

        assertEquals("candidate/0 CorrectsTests", vote.result());
    }

    @Test
    void aRefactoringIsPaidOnceIfTheReviewerAgreesThatItNeedsNoTest() {
        var vote = inTurn(Map.of()).baseline(CHECK_PASSED);
        vote.round(0, 10, true);
        vote.review(0, Review.Result.ACCEPTED);
        vote.round(1, 11, true);
        vote.review(1, Review.Result.NEEDS_NO_TEST);

        assertEquals("candidate/1 NoTest", vote.result());
        assertEquals(List.of("check/invalid-1"), vote.open());
    }

    @Test
    void aFlakyCheckProvesNothingAndHandsOverToTheLastModel() {
        var vote = inTurn(Map.of(), "a", "b", "c");
        vote.run(StepKey.BASELINE, found(CHECK_FAILED), 59_000);
        vote.round(0, 10, true);
        assertEquals(List.of(StepKey.BASELINE_AGAIN), vote.open());
        vote.run(StepKey.BASELINE_AGAIN, found(CHECK_PASSED), 1);
        vote.review(0, Review.Result.NEEDS_NO_TEST);
        vote.round(2, 11, true);
        vote.review(2, Review.Result.ACCEPTED);

        assertEquals("candidate/2 FlakyCheck", vote.result());
        assertTrue(vote.warnings().contains("the check is flaky"));
    }

    @Test
    void requireProofIsNotMetByAPatchWithAnObjection() {
        var vote = inTurn(Map.of("requireProof", "true", "candidates", "1")).baseline(CHECK_FAILED);
        vote.round(0, 10, true);
        vote.review(0, Review.Result.OBJECTED);

        assertEquals(TaskPhase.FAILED, vote.task().phase());
        assertTrue(
                String.valueOf(Objects.requireNonNull(vote.task().outcome()).message()).contains("reviewer objects"));
    }

    @Test
    void aRetryWithAnotherCheckChecksTheKeptPatchesInTheirOrder() {
        var vote = failing("cheap", "strong");
        vote.round(0, 10, false);
        vote.round(1, 11, false);
        vote.retry(Map.of("check", "other"));
        vote.baseline(CHECK_FAILED);

        assertEquals(List.of("check/0"), vote.open());
        vote.check(0, false, NOTHING);
        assertEquals(List.of("check/1"), vote.open());
        vote.check(1, true, NOTHING);
        vote.review(1, Review.Result.ACCEPTED);
        assertEquals("candidate/1 CheckFailedBefore", vote.result());
    }

    @Test
    void aRetryAsksAModelAgainThatHadChangedNoFile() {
        var vote = failing();
        vote.round(0, 0, false);
        vote.retry(Map.of());
        vote.baseline(CHECK_FAILED);

        assertEquals(List.of("candidate/0"), vote.open());
    }

    @ParameterizedTest
    @CsvSource({"true,true,why,OBJECTED", "true,true,'',OBJECTED", "false,true,why,ACCEPTED",
        "false,false,why,NEEDS_NO_TEST", "maybe,true,why,UNANSWERED"})
    void aReviewAcceptsOnlyIfItSaysSo(String objects, String needsTest, String reason, Review.Result result) {
        assertEquals(result,
                ReviewPrompt.read(Map.of("objects", objects, "needsTest", needsTest, "reason", reason)::get).result());
    }
}
