package io.claudeflow.swarm.hivemind.ledger.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.patch.Division;
import io.claudeflow.swarm.hivemind.ledger.patch.GrowingBudget;
import io.claudeflow.swarm.hivemind.ledger.patch.Progress;
import io.claudeflow.swarm.hivemind.ledger.patch.Review;
import io.claudeflow.swarm.hivemind.ledger.patch.ReviewPrompt;
import io.claudeflow.swarm.hivemind.ledger.patch.StepModels;
import io.claudeflow.swarm.hivemind.ledger.patch.TurnReports;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.task.TaskOutputs;
import io.claudeflow.swarm.mesh.agent.PatchReview;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DivisionTest {
    private static final StepOutput.Tests NOTHING = StepOutput.Tests.UNKNOWN;
    private static final String THREE_PARTS = """
            {"parts": [{"files": ["f0", "f1"], "instruction": "Call it Row."}, {"files": ["f2", "f3"]}, {"files": ["f4", "f5"]}]}""";

    private static TestVote inTurn(Map<String, String> settings) {
        return new TestVote(new DecisionSettings(settings).or("inTurn", "true").or("stopIfPassing", "true").fields(),
                List.of("cheap", "strong"), Map.of());
    }

    private static TestVote divided() {
        var vote = inTurn(Map.of()).wideBaseline(6);
        vote.coordinator(THREE_PARTS);
        return vote;
    }

    private static TestVote merged() {
        var vote = divided();
        List.of(0, 1, 2).forEach(part -> vote.part(part, ""));
        vote.merge(15);
        return vote;
    }

    @Test
    void theMergedPartsGetOneVerdictAndAreTheOnlyChangesOfTheTask() {
        var vote = merged();
        vote.check(0, true, NOTHING);
        vote.review(0, Review.Result.ACCEPTED);

        assertEquals("candidate/0 CheckFailedBefore", vote.result());
        assertEquals(List.of("candidate/0"), new TaskOutputs(vote.task()).artifacts(Set.of())
                .recorded()
                .stream()
                .map(archive -> archive.piece().step())
                .toList());
    }

    @Test
    void theCoordinatorHasNoToolsAndAPartKnowsItsFiles() {
        var vote = inTurn(Map.of()).wideBaseline(6);
        var coordinator = ReviewPrompt.specAt(vote.task(), "coordinator");
        vote.coordinator(THREE_PARTS);
        var part = ReviewPrompt.specAt(vote.task(), "part/0");

        assertTrue(coordinator.llm().tools().isEmpty() && !coordinator.workspace().hasFiles());
        assertEquals(List.of("part/0", "part/1", "part/2"), vote.open());
        assertEquals(Map.of("your files", "f0\nf1", "notes of the coordinator, which all agents read",
                "Noted for your part: Call it Row."), part.parameters());
        assertEquals(List.of("strong", "cheap", "cheap", "strong"),
                Stream.of("coordinator", "part/2", "candidate/1", "candidate/2")
                        .map(path -> StepModels.of(vote.task(), path))
                        .toList());
    }

    @Test
    void noCoordinatorIsPaidForFewFilesOrForOnePart() {
        assertEquals(List.of("candidate/0"), inTurn(Map.of()).wideBaseline(5).open());
        assertEquals(List.of("candidate/0"), inTurn(Map.of("parts", "1")).wideBaseline(40).open());
    }

    @Test
    void aCoordinatorThatFailsOrGivesNoPlanLeavesTheWorkToTheCandidates() {
        var failed = inTurn(Map.of()).wideBaseline(6);
        failed.fail("coordinator", LedgerCommand.Ending.NO_ANSWER, "no JSON");
        var unfit = inTurn(Map.of("parts", "2")).wideBaseline(6);
        unfit.coordinator(THREE_PARTS);

        for (var vote : List.of(failed, unfit)) {
            assertEquals(List.of("candidate/0"), vote.open());
            assertFalse(Division.isMerge(vote.task(), "candidate/0"));
        }
    }

    @Test
    void aPartThatFailsOrWeakensTheCheckIsLeftOutAndTheOthersAreMerged() {
        var vote = divided();
        vote.fail("part/0", LedgerCommand.Ending.BUDGET_SPENT, "the budget is spent");
        vote.part(1, "silences mypy in f2");
        assertEquals(List.of("part/2"), vote.open());
        vote.part(2, "");

        assertEquals(List.of("candidate/0"), vote.open());
        assertEquals(List.of("part/2"), Division.mergedParts(vote.task()));
        assertEquals(List.of("part/1"), Division.unusedPatches(vote.task()));
    }

    @Test
    void theMergeUsesUpNoCandidate() {
        var vote = inTurn(Map.of("candidates", "1", "repairs", "0")).wideBaseline(6);
        vote.coordinator(THREE_PARTS);
        List.of(0, 1, 2).forEach(part -> vote.part(part, ""));
        vote.merge(10, "part/2");
        vote.check(0, false, NOTHING);

        assertEquals(List.of("candidate/1"), vote.open());
        assertEquals(List.of("part/2"), Division.unusedPatches(vote.task()));
        vote.round(1, 20, false);
        assertEquals(TaskPhase.FAILED, vote.task().phase());
    }

    @ParameterizedTest
    @CsvSource({"3, 6", "5, 5"})
    void onlyTheDefaultBudgetGrowsWithTheParts(BigDecimal given, int expected) {
        var vote = inTurn(Map.of("growingBudget", "3"));
        vote.cancel();
        vote.retry(new TaskBudget(7L, null, given));
        assertEquals(given, GrowingBudget.of(vote.task()).cost());

        vote.wideBaseline(6).coordinator(THREE_PARTS);

        assertEquals(new TaskBudget(7L, null, BigDecimal.valueOf(expected)), GrowingBudget.of(vote.task()).budget());
    }

    @Test
    void aRetryDoesNotRepeatAFailedPartWhoseWorkACandidateHasTakenOver() {
        var vote = divided();
        vote.part(0, "");
        vote.part(1, "");
        vote.fail("part/2", LedgerCommand.Ending.NO_ANSWER, "refused");
        vote.merge(10);
        vote.check(0, false, NOTHING);
        vote.round(1, 20, true);
        vote.cancel();

        vote.retry(Map.of());
        vote.wideBaseline(6);

        assertEquals(List.of("candidate/0"), vote.open());
    }

    @Test
    void aDistrustedPatchDoesNotWinWhileTheBudgetHasStoppedTheLastTurn() {
        var vote = inTurn(Map.of("parts", "1", "repairs", "0")).wideBaseline(6);
        vote.round(0, 10, "", new StepOutput.Tests(TestFinding.NO_TESTS, List.of(), "silences mypy", "", "", "", ""),
                true, NOTHING);

        vote.answer(1, PatchReview.UNFINISHED, 20, true);
        vote.check(1, false, NOTHING);

        assertEquals(TaskPhase.FAILED, vote.task().phase());
    }

    @Test
    void aCandidateThatAddsNothingToTheMergeDoesNotWinByAFlakyCheck() {
        var vote = merged();
        vote.check(0, false, NOTHING);

        for (int candidate : List.of(1, 2)) {
            vote.answer(candidate, "All is well.", 15, false);
            vote.check(candidate, true, NOTHING);
        }

        assertEquals(TaskPhase.FAILED, vote.task().phase());
    }

    @Test
    void aWideFixWithAnObjectionIsHandedOn() {
        var vote = merged();
        vote.check(0, false, NOTHING);
        vote.round(1, 20, true);

        vote.review(1, Review.Result.OBJECTED);

        assertEquals("candidate/1", Progress.handedOn(vote.task(), "candidate/2").orElseThrow().changes());
        assertTrue(TurnReports.notesFor(vote.task(), "candidate/2").orElseThrow().contains("objection is left"));
    }

    @Test
    void aRetryPaysOnlyForThePartsThatHaveNotCompleted() {
        var vote = divided();
        vote.part(1, "");
        vote.cancel();

        vote.retry(Map.of());
        vote.wideBaseline(6);
        assertEquals(List.of("part/0", "part/2"), vote.open());
        vote.part(0, "");
        vote.part(2, "");

        assertEquals(List.of("candidate/0"), vote.open());
        assertEquals(List.of("part/0", "part/1", "part/2"), Division.mergedParts(vote.task()));
    }
}
