package io.claudeflow.swarm.hivemind.ledger.rules;

import static io.claudeflow.swarm.hivemind.ledger.rules.Samples.agent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.ActOnDecision.Act;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Done;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Receipt;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Refused;
import io.claudeflow.swarm.hivemind.ledger.swarm.Queen;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Decisions in the ledger: which agents vote, when a decision closes, and which agent is queen. */
class DecisionTest {
    private final TestLedger ledger = new TestLedger();

    @BeforeEach
    void agents() {
        ledger.apply(new LedgerCommand.Lead(1, 0, 5_000),
                new LedgerCommand.DeclareAgents(
                        List.of(agent("a", 2), agent("b", 2), agent("c", 2), agent("e", 2), agent("f", 2)),
                        Long.MAX_VALUE));
    }

    private static VotingRules rules(String... said) {
        var fields = new HashMap<String, String>();
        for (int i = 0; i < said.length; i += 2) {
            fields.put(said[i], said[i + 1]);
        }
        return VotingRules.of(new DecisionSettings(fields));
    }

    private LedgerResult open(Question question, VotingRules rules, String... voters) {
        return ledger.apply(new LedgerCommand.OpenDecision("d", "user", question, rules, Stream.of(voters)
                .map(name -> new Voter(name, name, Voter.ONE, name.equals("a"), false))
                .toList()));
    }

    private void open(VotingRules rules) {
        assertInstanceOf(Done.class, open(Question.yesOrNo("shall we?"), rules, "a", "b", "c"));
    }

    private LedgerResult cast(String agent, String choice) {
        return cast(agent, choice, 0);
    }

    private LedgerResult cast(String agent, String choice, long term) {
        return ledger.apply(new LedgerCommand.CastBallot("d", agent, decision().question().choice(choice),
                agent + choice, "", term));
    }

    private Decision decision() {
        return ledger.image().decisions().decisions().getFirst();
    }

    private Decision.@Nullable Outcome outcome() {
        return decision().outcome();
    }

    private String end() {
        var outcome = Objects.requireNonNull(outcome());
        return decision().state() + " " + outcome.kind() + " " + outcome.option() + " " + outcome.reason();
    }

    private static String code(LedgerResult result) {
        return assertInstanceOf(Refused.class, result).code().name();
    }

    @Test
    void aDecisionClosesWithTheBallotThatDecidesIt() {
        open(rules());
        var first = assertInstanceOf(Receipt.class, cast("a", "for"));
        assertEquals(first, cast("a", "for"), "the same ballot again");
        assertEquals("BallotAlreadyCast", code(cast("a", "against")));
        assertEquals("NotInElectorate", code(cast("x", "for")));
        assertNull(outcome());
        assertEquals(2, assertInstanceOf(Receipt.class, cast("b", "for")).index());
        assertEquals("CLOSED APPROVED 0 ", end());
        assertEquals("DecisionClosed", code(cast("c", "against")));
        assertEquals(Map.of("majority/Approved", 1L), ledger.image().decisions().totals());
    }

    @Test
    void whoIsLostAfterVotingStaysCountedAndWhoIsLostBeforeIsWaitedForNoMore() {
        open(rules("minBallots", "1"));
        cast("a", "against");
        ledger.apply(new LedgerCommand.LoseAgent("a", "gone"), new LedgerCommand.LoseAgent("b", "gone"));
        assertNull(outcome());
        ledger.apply(new LedgerCommand.RegainAgent("b"));
        cast("c", "for");
        assertNull(outcome(), "b may vote again");
        cast("b", "against");
        assertEquals("CLOSED REJECTED null BelowThreshold", end());
    }

    private static VotingRules second(String... said) {
        return VotingRules.of(VotingRules.edition(rules(said).settings()));
    }

    @Test
    void whoIsLostMayStillDecideWhatTheOthersHaveNot() {
        open(second("quorum", "1", "deadline", "2m"));
        ledger.apply(new LedgerCommand.LoseAgent("c", "frozen"));
        cast("a", "for");
        cast("b", "for");
        assertNull(outcome(), "c may come back");
        ledger.apply(new LedgerCommand.RegainAgent("c"));
        cast("c", "for");
        assertEquals("CLOSED APPROVED 0 ", end());
    }

    @Test
    void untilTheDeadline() {
        open(second("quorum", "1", "deadline", "2m"));
        ledger.apply(new LedgerCommand.LoseAgent("c", "frozen"));
        cast("a", "for");
        cast("b", "for");
        ledger.tick(120_000);
        assertEquals("CLOSED NO_QUORUM null ", end());
    }

    /** Replicas of two releases in one group must get the same result. */
    @Test
    void aDecisionIsCountedInTheEditionInWhichItOpened() {
        open(rules("quorum", "1", "deadline", "2m"));
        ledger.apply(new LedgerCommand.LoseAgent("c", "frozen"));
        cast("a", "for");
        assertEquals("CLOSED NO_QUORUM null ", end());
    }

    @Test
    void whoeverIsThereDecidesWithoutWaiting() {
        open(second("deadline", "2m"));
        ledger.apply(new LedgerCommand.LoseAgent("c", "frozen"));
        cast("a", "for");
        cast("b", "for");
        assertEquals("CLOSED APPROVED 0 ", end());
    }

    @ParameterizedTest
    @CsvSource({"queen,SELECTED 1 TieBrokenByQueen", "order,SELECTED 0 TieBrokenByOrder",
        "statusQuo,SELECTED 0 TieBrokenByOrder", "runoff,'TIED null '"})
    void aTieOfRankedVotesIsBrokenAsAnyOther(String tieBreak, String end) {
        var question = new Question("which?", Question.Kind.OPTIONS,
                Stream.of("x", "y", "z").map(name -> new Question.Option(name, "")).toList());
        open(question, second("mode", "ranked", "tieBreak", tieBreak), "a", "b");
        cast("a", "y > x > z");
        cast("b", "x > y > z");
        assertEquals("CLOSED " + end, end());
    }

    @Test
    void exactlyAtTheDeadlineIsLate() {
        open(rules("deadline", "1m"));
        cast("a", "for");
        assertEquals("DecisionClosed", code(ledger.after(60_000 - 1,
                new LedgerCommand.CastBallot("d", "b", List.of(0), "late", "", 0))));
        assertEquals("CLOSED NO_QUORUM null ", end());
    }

    @Test
    void theQueenDecidesAloneAndHerSuccessorWhenSheIsLost() {
        open(Question.yesOrNo("shall we?"), rules("mode", "queen"), "a");
        assertEquals(new Queen("a", 1), ledger.image().decisions().queen());
        assertEquals("NotInElectorate", code(cast("b", "for")));
        ledger.apply(new LedgerCommand.LoseAgent("a", "gone"));
        assertEquals(new Queen("b", 2), ledger.image().decisions().queen());
        assertEquals("StaleQueenTerm", code(cast("b", "for", 1)));
        cast("b", "against", 2);
        assertEquals("CLOSED REJECTED null BelowThreshold", end());
        ledger.apply(new LedgerCommand.RegainAgent("a"));
        assertEquals(new Queen("a", 3), ledger.image().decisions().queen());
    }

    @Test
    void aRunOffIsBetweenTheFirstTwo() {
        var question = new Question("which?", Question.Kind.OPTIONS,
                Stream.of("x", "y", "z").map(name -> new Question.Option(name, "")).toList());
        open(question, rules("rounds", "2"), "a", "b", "c", "e", "f");
        List.of("a", "b").forEach(agent -> cast(agent, "z"));
        List.of("c", "e").forEach(agent -> cast(agent, "y"));
        cast("f", "x");
        assertEquals(List.of(1, 2), decision().round().standing());
        assertEquals("UnknownOption", code(cast("a", "x")));
        assertEquals("InvalidRanking", code(cast("a", "y > z")));
        List.of("a", "b", "f")
                .forEach(agent -> ledger
                        .apply(new LedgerCommand.CastBallot("d", agent, List.of(2), agent + "2", "", 0)));
        assertEquals("CLOSED SELECTED 2 ", end());
        assertEquals(2, decision().tallies().size());
    }

    @Test
    void aVetoTakesBackWhatWasDecidedWhileThereIsTime() {
        open(rules("veto.by", "queen", "veto.window", "30s"));
        cast("a", "for");
        cast("b", "for");
        assertEquals("PROVISIONAL APPROVED 0 ", end());
        ledger.apply(new LedgerCommand.ActOnDecision("d", Act.VETO, "no", 0));
        assertEquals("CLOSED VETOED null no", end());
        assertEquals("DecisionFinal", code(ledger.apply(new LedgerCommand.ActOnDecision("d", Act.CANCEL, "", 0))));
    }

    @Test
    void whatIsProvisionalIsFinalWhenNobodyObjects() {
        open(rules("veto.by", "queen", "veto.window", "30s"));
        cast("a", "for");
        cast("b", "for");
        ledger.tick(30_000);
        assertEquals("CLOSED APPROVED 0 ", end());
    }

    @Test
    void whatFollowsWhenNothingIsDecidedIsSaidBefore() {
        open(rules("onNoDecision", "queen", "deadline", "10s"));
        ledger.tick(10_000);
        assertEquals(List.of("a"), decision().electorate().stream().map(Voter::agentUid).toList());
        cast("a", "for");
        assertEquals("CLOSED APPROVED 0 ", end());
    }

    @Test
    void aBallotMayBeChangedUntilTheDeadlineWhereThatIsSaid() {
        open(rules("close", "deadline", "ballots.revote", "true", "deadline", "10s"));
        for (var agent : List.of("a", "b", "c")) {
            cast(agent, "for");
        }
        assertNull(outcome());
        cast("a", "against");
        cast("b", "against");
        ledger.tick(10_000);
        assertEquals("CLOSED REJECTED null BelowThreshold", end());
        assertEquals(5, decision().ballots().size());
    }

    @Test
    void decisionsThatAreOverLeaveAfterADay() {
        open(rules());
        ledger.apply(new LedgerCommand.ActOnDecision("d", Act.CANCEL, "no need", 0));
        assertEquals("CLOSED CANCELLED null no need", end());
        ledger.tick(24 * 3_600_000 + 1);
        assertEquals(List.of(), ledger.image().decisions().decisions());
    }
}
