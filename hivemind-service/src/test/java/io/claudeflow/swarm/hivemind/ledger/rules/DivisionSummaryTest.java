package io.claudeflow.swarm.hivemind.ledger.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.patch.DivisionSummary;
import io.claudeflow.swarm.hivemind.ledger.patch.Review;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSummary;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DivisionSummaryTest {
    private static final String THREE_PARTS = """
            {"parts": [{"files": ["f0", "f1"]}, {"files": ["f2", "f3"]}, {"files": ["f4", "f5"]}]}""";

    private final TestVote vote = new TestVote(Map.of("inTurn", "true", "stopIfPassing", "true"), List.of(), Map.of());

    private DivisionSummary summary(@Nullable Account account) {
        return Objects.requireNonNull(DivisionSummary.of(vote.task(), account, 6_000_000L));
    }

    @Test
    void aFailureInFewFilesHasFindingsAndNoDivision() {
        vote.wideBaseline(5);

        assertNull(DivisionSummary.of(vote.task(), null, null));
        assertEquals(5, VoteSummary.of(vote.task(), null).filesWithFindings());
    }

    @Test
    void aPartHasItsOwnCostAndTheBudgetIsKnownBeforeAnyPartHasBegun() {
        vote.wideBaseline(6);
        assertEquals(new DivisionSummary("Pending", List.of(), null, null), summary(null));
        vote.coordinator(THREE_PARTS);
        var usage = new TokenUsage(1, 30, 0, 5);
        var models = List.of(new ModelUsage("m", usage, BigDecimal.TWO, CostBasis.EXACT_DOLLARS));

        var summary = summary(new Account("t", usage, 0, models).withPart(new Account("part/1", usage, 0, models)));

        assertEquals(new DivisionSummary.Budget(6_000_000L, null, "USD", true), summary.budget());
        assertEquals(List.of("[f0, f1] 0 null", "[f2, f3] 35 2", "[f4, f5] 0 null"),
                summary.parts().stream().map(part -> part.files() + " " + part.tokens() + " " + part.cost()).toList());
    }

    @Test
    void aConflictLeavesOnlySomeFilesOfAPartOutAndTheWinnerIsCalledTheMergedParts() {
        vote.wideBaseline(6);
        vote.coordinator(THREE_PARTS);
        vote.part(0, "");
        vote.part(1, "silences mypy in f2");
        vote.part(2, "");
        vote.merge(10, "part/2");
        vote.check(0, true, StepOutput.Tests.UNKNOWN);
        vote.review(0, Review.Result.ACCEPTED);

        assertEquals(List.of("merged", "left out", "partly"), summary(null).parts()
                .stream()
                .map(part -> part.leftOut() == null ? "merged" : part.partly() ? "partly" : "left out")
                .toList());
        assertTrue(VoteSummary.evidence(vote.task(), null).merged());
        var message = String.valueOf(Objects.requireNonNull(vote.task().outcome()).message());
        assertTrue(message.startsWith("candidate/0 (the merged parts) was chosen"), message);
    }
}
