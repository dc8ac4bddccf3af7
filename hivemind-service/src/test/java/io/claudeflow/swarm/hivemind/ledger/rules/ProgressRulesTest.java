package io.claudeflow.swarm.hivemind.ledger.rules;

import static io.claudeflow.swarm.mesh.agent.TestFinding.CHECK_DISTURBED;
import static io.claudeflow.swarm.mesh.agent.TestFinding.CHECK_FAILED;
import static io.claudeflow.swarm.mesh.agent.TestFinding.FINDINGS_VANISHED;
import static io.claudeflow.swarm.mesh.agent.TestFinding.NO_TESTS;
import static io.claudeflow.swarm.mesh.agent.TestFinding.TESTS_AND_FIX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.patch.Progress;
import io.claudeflow.swarm.hivemind.ledger.patch.Review;
import io.claudeflow.swarm.hivemind.ledger.patch.ReviewPrompt;
import io.claudeflow.swarm.hivemind.ledger.patch.TurnReports;
import io.claudeflow.swarm.hivemind.ledger.patch.UnfinishedPatch;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSummary;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.task.TaskOutputs;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which failed turns hand their files on, and which patch a task offers that ends without a winner. */
class ProgressRulesTest {
    private static final StepOutput.Tests NOTHING = StepOutput.Tests.UNKNOWN;
    private static final StepOutput.Tests VANISHED = TestVote.found(FINDINGS_VANISHED);

    private static TestVote withFindings(int count, Map<String, String> settings) {
        var fields = new DecisionSettings(settings).or("inTurn", "true").or("repairs", "0").fields();
        return new TestVote(fields, List.of(), Map.of()).finds(count).baseline(CHECK_FAILED);
    }

    private static void turn(TestVote vote, int candidate, int findings, StepOutput.Tests ofCheck) {
        vote.finds(findings).round(candidate, 10 + candidate, "", TestVote.found(NO_TESTS), false, ofCheck);
    }

    private static String beginsWith(TestVote vote, int candidate) {
        assertEquals(List.of("candidate/" + candidate), vote.open());
        return Progress.handedOn(vote.task(), "candidate/" + candidate)
                .map(Progress.HandOver::changes)
                .orElse("the inputs");
    }

    private static String failedCheck(TestVote vote, String path) {
        return Progress.failedCheck(vote.task(), Objects.requireNonNull(vote.task().step(path)));
    }

    private static UnfinishedPatch unfinished(TestVote vote) {
        return Objects.requireNonNull(VoteSummary.of(vote.task(), null).unfinished());
    }

    @Test
    void aTurnWithFewerFindingsHandsItsFilesOnAndTheBestPatchIsOfferedWhenTheBudgetEnds() {
        var vote = withFindings(130, Map.of());
        turn(vote, 0, 32, NOTHING);

        assertEquals("candidate/0", beginsWith(vote, 1));
        var notes = TurnReports.notesFor(vote.task(), "candidate/1").orElseThrow();
        assertTrue(notes.matches(
                "(?s).*from 130 to 32; this progress is kept.*already have the changes of attempt 1.*undo.*11 != 12"),
                notes);
        turn(vote, 1, 5, NOTHING);
        assertEquals("candidate/1", beginsWith(vote, 2));
        assertNull(VoteSummary.of(vote.task(), null).unfinished());
        vote.fail("candidate/2", LedgerCommand.Ending.BUDGET_SPENT, "the task's budget of $3 is spent");

        assertEquals(new UnfinishedPatch("candidate/1", 130, 5, "x".repeat(5_000) + " 11 != 12", null),
                unfinished(vote));
    }

    @Test
    void aModelCanReadTheLatestCheckOfItsOwnFiles() {
        var vote = withFindings(130, Map.of("repairs", "1"));
        assertEquals("check/baseline", failedCheck(vote, "candidate/0"));

        turn(vote, 0, 32, NOTHING);
        assertEquals("check/0/1", failedCheck(vote, "candidate/0"));
        turn(vote, 0, 32, NOTHING);
        assertEquals("check/0/2", failedCheck(vote, "candidate/1"));
    }

    @Test
    void aTurnThatWeakensTheCheckTimesOutOrHasAsManyFindingsIsNoProgress() {
        var vote = withFindings(130, Map.of());

        turn(vote, 0, 1, new StepOutput.Tests(NO_TESTS, List.of(), "silences a checker", "", "", "", null));
        assertEquals("the inputs", beginsWith(vote, 1));
        turn(vote, 1, 1, TestVote.found(CHECK_DISTURBED));
        assertEquals("the inputs", beginsWith(vote, 2));
        turn(vote, 2, 130, NOTHING);

        assertTrue(vote.task().terminal());
        assertNull(VoteSummary.of(vote.task(), null).unfinished());
    }

    @Test
    void aReviewWithBothOutputsDecidesAboutFindingsThatHaveVanished() {
        var vote = withFindings(485, Map.of());
        turn(vote, 0, 2, VANISHED);

        var data = ReviewPrompt.specAt(vote.task(), "review/0").parameters();
        assertEquals("output of check/baseline", data.get("check of the earlier files"));
        assertTrue(String.valueOf(data.get("check with the patch")).endsWith("11 != 12"));
        vote.review(0, Review.Result.OBJECTED);
        assertEquals("the inputs", beginsWith(vote, 1));

        turn(vote, 1, 68, VANISHED);
        vote.review(1, Review.Result.ACCEPTED);
        assertEquals("candidate/1", beginsWith(vote, 2));
    }

    @Test
    void aTurnWithMoreFindingsThanItBeganWithCountsOnlyIfTheReviewAcceptsIt() {
        var vote = withFindings(485, Map.of());
        turn(vote, 0, 2, NOTHING);
        turn(vote, 1, 60, NOTHING);
        vote.review(1, Review.Result.ACCEPTED);
        assertEquals("candidate/1", beginsWith(vote, 2));

        turn(vote, 2, 70, NOTHING);
        vote.fail("review/2", LedgerCommand.Ending.BUDGET_SPENT, "the task's budget of $3 is spent");

        assertEquals("candidate/1", unfinished(vote).candidate());
    }

    @Test
    void withoutAReviewADoubtfulCountIsMarkedAndNeedNotBeBeaten() {
        var vote = withFindings(485, Map.of("patchReview", "false", "candidates", "2"));
        turn(vote, 0, 2, VANISHED);
        assertEquals("candidate/0", beginsWith(vote, 1));

        turn(vote, 1, 60, VANISHED);

        assertEquals("candidate/1", unfinished(vote).candidate());
        assertTrue(String.valueOf(unfinished(vote).doubt()).contains("vanished"));
    }

    /** A round of the first candidate, whose patch differs from those of its other rounds. */
    private static void round(TestVote vote, int findings, StepOutput.Tests ofCheck) {
        vote.finds(findings).round(0, 1_000 + findings, "", TestVote.found(NO_TESTS), false, ofCheck);
    }

    /** The first round has left 30 of 130 findings, and its repair has begun. */
    private static TestVote inRepair(Map<String, String> settings) {
        var vote = withFindings(130, new DecisionSettings(settings).or("repairs", "1").fields());
        round(vote, 30, NOTHING);
        assertEquals(List.of("candidate/0"), vote.open());
        return vote;
    }

    private static void assertFirstRoundIsHandedOn(TestVote vote) {
        assertEquals("candidate/0-best", beginsWith(vote, 1));
        assertEquals("check/0/1", failedCheck(vote, "candidate/1"));
        assertEquals(List.of("candidate/0-best d1030"), keptArchives(vote));
        var notes = TurnReports.notesFor(vote.task(), "candidate/1").orElseThrow();
        assertTrue(notes.contains("already have the changes of the best round of attempt 1"), notes);
    }

    private static List<String> keptArchives(TestVote vote) {
        return new TaskOutputs(vote.task()).artifacts(Set.of())
                .outvoted()
                .stream()
                .map(archive -> archive.label() + " " + archive.piece().digest())
                .toList();
    }

    @Test
    void theRoundBeforeARepairWithoutAnAnswerIsHandedOnToTheNextModel() {
        var vote = new TestVote(Map.of("inTurn", "true"), List.of("small", "large"), Map.of()).finds(130)
                .baseline(CHECK_FAILED);
        round(vote, 30, NOTHING);

        vote.fail("candidate/0", LedgerCommand.Ending.NO_ANSWER, "the model gave no answer");

        assertFirstRoundIsHandedOn(vote);
        var notes = TurnReports.notesFor(vote.task(), "candidate/1").orElseThrow();
        assertTrue(notes.contains("no answer; an earlier round took the findings from 130 to 30"), notes);
    }

    @Test
    void theRoundBeforeARepairThatIsCutOffIsOffered() {
        var failed = inRepair(Map.of());
        failed.fail("candidate/0", LedgerCommand.Ending.NO_ANSWER, "the model gave no answer");
        var cancelled = inRepair(Map.of());
        cancelled.cancel();
        var unchecked = inRepair(Map.of());
        unchecked.answer(0, "done", 7, true);
        unchecked.cancel();

        for (var vote : List.of(failed, cancelled, unchecked)) {
            assertEquals(new UnfinishedPatch("candidate/0-best", 130, 30, "x".repeat(5_000) + " 11 != 12", null),
                    unfinished(vote));
            assertEquals(List.of("candidate/0-best d1030"), keptArchives(vote));
        }
    }

    @ParameterizedTest
    @CsvSource({"2, FINDINGS_VANISHED", "60, UNKNOWN"})
    void aRepairWithADoubtfulOrHigherCountReplacesTheBetterRoundOnlyIfTheReviewAcceptsIt(int findings,
            TestFinding finding) {
        var unreviewed = inRepair(Map.of("patchReview", "false"));
        var objected = inRepair(Map.of());
        var accepted = inRepair(Map.of());
        List.of(unreviewed, objected, accepted).forEach(vote -> round(vote, findings, TestVote.found(finding)));

        var data = ReviewPrompt.specAt(objected.task(), "review/0").parameters();
        assertTrue(String.valueOf(data.get("check of the earlier files")).endsWith("11 != 12"));
        objected.review(0, Review.Result.OBJECTED);
        accepted.review(0, Review.Result.ACCEPTED);

        assertFirstRoundIsHandedOn(unreviewed);
        assertFirstRoundIsHandedOn(objected);
        assertEquals("candidate/0", beginsWith(accepted, 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRepairThatWeakensTheCheckDoesNotReplaceTheBetterRound(boolean passes) {
        var vote = inRepair(Map.of("patchReview", "false"));

        vote.finds(1)
                .round(0, 7, "", TestVote.found(NO_TESTS), passes,
                        new StepOutput.Tests(NO_TESTS, List.of(), "silences a checker", "", "", "", null));

        assertFirstRoundIsHandedOn(vote);
    }

    @Test
    void theBestOfSeveralRoundsCounts() {
        var vote = inRepair(Map.of("repairs", "4"));
        round(vote, 20, NOTHING);
        round(vote, 2, VANISHED);
        round(vote, 25, NOTHING);
        vote.cancel();
        assertEquals(20, unfinished(vote).findings());
        assertEquals(List.of("candidate/0-best d1020"), keptArchives(vote));

        var improved = inRepair(Map.of());
        round(improved, 20, NOTHING);
        assertEquals("candidate/0", beginsWith(improved, 1));
    }

    @Test
    void aRetryKeepsTheBestRoundUnlessItCorrectsTheTask() {
        var vote = inRepair(Map.of()).withConversationRules();
        vote.cancel();
        vote.retry(Map.of());
        vote.finds(130).baseline(CHECK_FAILED).cancel();
        assertEquals(30, unfinished(vote).findings());

        var corrected = inRepair(Map.of()).withConversationRules();
        corrected.cancel();
        corrected.retry(Map.of(TaskScripts.CHECK, "another check"));
        assertEquals(List.of(), keptArchives(corrected));
    }

    @Test
    void theMergedPartsAreHandedOnWhateverTheirCheckSays() {
        var vote = new TestVote(Map.of("inTurn", "true", "repairs", "0"), List.of(), Map.of()).wideBaseline(6);
        vote.coordinator(
                """
                        {"parts": [{"files": ["f0", "f1", "f2"], "instruction": "a"}, {"files": ["f3", "f4", "f5"], "instruction": "b"}]}""");
        assertEquals("check/baseline", failedCheck(vote, "part/0"));
        vote.part(0, "");
        vote.part(1, "");
        vote.merge(9);

        vote.finds(40).check(0, false, NOTHING);

        assertEquals("candidate/0", beginsWith(vote, 1));
    }

    @Test
    void onlyAFailureWithManyFindingsIsWide() {
        assertFalse(Progress.isWideFailure(withFindings(3, Map.of()).task()));
        assertTrue(Progress.isWideFailure(withFindings(130, Map.of()).task()));
    }

    @Test
    void requireProofPaysOnlyOneCandidateForAFixThatHasToChangeTheTests() {
        var vote = withFindings(3, Map.of("requireProof", "true"));

        vote.round(0, 10, "test_a.py", new StepOutput.Tests(TESTS_AND_FIX, List.of(), "", "-old\n+new", "", "", ""),
                true, NOTHING);
        vote.run("check/proof-0", TestVote.found(CHECK_FAILED), 1);
        vote.review(0, Review.Result.ACCEPTED);

        assertEquals(1, vote.task().candidates().size());
        assertTrue(
                String.valueOf(Objects.requireNonNull(vote.task().outcome()).message()).contains("no patch is proven"));
    }
}
