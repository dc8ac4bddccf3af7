package io.claudeflow.swarm.hivemind.ledger.rules;

import static io.claudeflow.swarm.hivemind.ledger.rules.Samples.agent;
import static io.claudeflow.swarm.hivemind.ledger.rules.Samples.assignment;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.Ending;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.TaskWarnings;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.Outcome;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.Retries;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.TaskSpecBuilder;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tasks that several agents do and vote on. */
class AgreementTest {
    private static final Retries ONCE = new Retries(0, Duration.ofSeconds(1), Duration.ofSeconds(1), OnLost.RETRY);

    private final TestLedger ledger = new TestLedger();

    @BeforeEach
    void agents() {
        ledger.apply(new LedgerCommand.Lead(1, 0, 5_000), new LedgerCommand.DeclareAgents(
                List.of(agent("a", 9), agent("b", 9), agent("c", 9), agent("d", 9)), Long.MAX_VALUE));
    }

    private void submit(Map<String, String> consensus, String... agents) {
        submit(TaskSpec.builder(), consensus, agents);
    }

    private void submit(TaskSpecBuilder builder, Map<String, String> consensus, String... agents) {
        var spec = builder.script("think")
                .retries(ONCE)
                .strategy(Strategy.CONSENSUS)
                .consensus(new DecisionSettings(consensus))
                .build();
        ledger.apply(Samples.submit("t", TaskOrigin.KUBERNETES, spec));
        assertEquals(StepPhase.ELECTING, ledger.step("t").phase());
        ledger.apply(new LedgerCommand.Elect("t", VotingRules.of(new DecisionSettings(consensus)),
                Stream.of(agents).map(name -> new Voter(name, "c-coder-" + name, Voter.ONE, false, false)).toList()));
        assertEquals(StepPhase.BLOCKED, ledger.step("t").phase());
        assertEquals("the step is another agent's", assertInstanceOf(LedgerResult.Refused.class, ledger
                .apply(new LedgerCommand.Assign(new StepKey("t", "candidate/0", 1), assignment(agents[1])))).message());
        for (int n = 0; n < agents.length; n++) {
            assign("candidate/" + n, agents[n]);
        }
    }

    private void assign(String path, String agent) {
        assertInstanceOf(LedgerResult.Done.class,
                ledger.apply(new LedgerCommand.Assign(new StepKey("t", path, 1), assignment(agent))));
    }

    private void end(String path, String agent, Ending ending, String answer) {
        ledger.apply(Fixtures.stepFinished(new StepKey("t", path, 1), agent, ending, 0, answer, false, 1, "",
                answer.strip()));
    }

    private void say(int candidate, String answer) {
        end("candidate/" + candidate, List.of("a", "b", "c", "d").get(candidate), Ending.SUCCEEDED, answer);
    }

    private void fail(int candidate) {
        end("candidate/" + candidate, List.of("a", "b", "c", "d").get(candidate), Ending.FAILED, "");
    }

    private String end() {
        var outcome = Objects.requireNonNull(ledger.task("t").outcome());
        return outcome.phase() + " " + outcome.result() + " " + outcome.reason();
    }

    private Decision decision() {
        return ledger.image().decisions().decisions().getFirst();
    }

    @Test
    void whatMostHaveSaidIsTheResultAndTheOthersAreStopped() {
        submit(Map.of(), "a", "b", "c", "d");
        say(0, "42");
        assertEquals(Decision.State.OPEN, decision().state());
        say(1, "41");
        say(2, " 42 ");
        assertNull(ledger.task("t").outcome(), "d may say 41");
        say(3, "42");
        assertEquals("COMPLETED 42 null", end());
        assertEquals(4, decision().ballots().size());
        assertEquals("agreed on by 3 of 4 agents, margin 0.5", ledger.state("t").message());
        assertEquals(Decision.Outcome.Kind.SELECTED, Objects.requireNonNull(decision().outcome()).kind());
    }

    @Test
    void anEarlyMajorityEndsWhatStillRuns() {
        submit(Map.of(), "a", "b", "c");
        say(0, "42");
        say(1, "42");
        assertEquals(StepPhase.CANCELLING, Objects.requireNonNull(ledger.task("t").step("candidate/2")).phase());
        end("candidate/2", "c", Ending.CANCELLED, "");
        assertEquals("COMPLETED 42 null", end());
    }

    @Test
    void withoutAMajorityItFails() {
        submit(Map.of("threshold", "0.75"), "a", "b", "c");
        say(0, "1");
        say(1, "1");
        say(2, "2");
        assertEquals("FAILED null Undecided", end());
    }

    @Test
    void whoFailsAbstainsAndWhoIsLostIsLost() {
        submit(Map.of(), "a", "b", "c", "d");
        fail(0);
        ledger.apply(new LedgerCommand.LoseAgent("b", "gone"));
        say(2, "7");
        assertNull(ledger.task("t").outcome());
        say(3, "7");
        assertEquals("COMPLETED 7 null", end());
        var tally = decision().tally();
        assertEquals("3 1 1", tally.cast() + " " + tally.abstained() + " " + tally.lost());
    }

    @Test
    void withoutAnyAnswerThereIsNoQuorum() {
        submit(Map.of(), "a", "b");
        ledger.apply(new LedgerCommand.LoseAgent("a", "gone"));
        ledger.apply(new LedgerCommand.LoseAgent("b", "gone"));
        assertEquals("FAILED null Undecided", end());
    }

    @Test
    void anAnswerThatItsCheckRefusesIsNoBallot() {
        submit(Map.of("check.task", "test"), "a", "b", "c");
        for (int n = 0; n < 3; n++) {
            say(n, n == 0 ? "wrong" : "right");
            assign("check/" + n, "d");
        }
        end("check/0", "d", Ending.FAILED, "");
        end("check/1", "d", Ending.SUCCEEDED, "right");
        assertNull(ledger.task("t").outcome());
        end("check/2", "d", Ending.SUCCEEDED, "right");
        assertEquals("COMPLETED right null", end());
        assertEquals(1, decision().question().options().size());
    }

    @Test
    void answersAreCountedAgainInARunOffAndNobodyIsWaitedFor() {
        submit(Map.of("rounds", "2"), "a", "b", "c", "d");
        say(0, "1");
        say(1, "1");
        say(2, "2");
        say(3, "2");
        assertEquals("FAILED null Undecided", end());
        assertEquals(2, decision().tallies().size());
    }

    @Test
    void aQueenDecidesAmongTheAnswers() {
        submit(Map.of("onNoDecision", "queen"), "a", "b", "c", "d");
        say(0, "1");
        say(1, "2");
        say(2, "2");
        say(3, "1");
        assertEquals("COMPLETED 1 null", end());
    }

    private LedgerResult vote(String agent, int option) {
        return ledger.apply(new LedgerCommand.CastBallot("t", agent, List.of(option), agent, "", 0));
    }

    @Test
    void answersAreJudgedByThoseWhoHaveNotGivenThem() {
        submit(Map.of("ballots.own", "excluded"), "a", "b", "c");
        say(0, "long");
        say(1, "longer");
        assertInstanceOf(LedgerResult.Refused.class, vote("a", 1), "c is still at work");
        say(2, "longest");
        assertEquals(Decision.State.OPEN, decision().state());
        assertInstanceOf(LedgerResult.Refused.class, vote("b", 1), "it is her own");
        assertInstanceOf(LedgerResult.Receipt.class, vote("b", 2));
        assertInstanceOf(LedgerResult.Receipt.class, vote("a", 2));
        assertEquals("COMPLETED longest null", end());
    }

    @Test
    void whoeverIsLostIsNotWaitedForAndOneAnswerIsNotEnough() {
        submit(Map.of("ballots.own", "excluded"), "a", "b", "c");
        say(0, "so");
        fail(1);
        ledger.apply(new LedgerCommand.LoseAgent("c", "gone"));
        assertEquals("FAILED null Undecided", end());
        assertEquals(Decision.Outcome.Kind.NO_QUORUM, Objects.requireNonNull(decision().outcome()).kind());
    }

    @Test
    void whatAllHaveSaidNeedsNoJudge() {
        submit(Map.of("ballots.own", "excluded"), "a", "b");
        say(0, "so");
        say(1, "so");
        assertEquals("COMPLETED so null", end());
    }

    @Test
    void whoIsNoMoreIsNotWaitedFor() {
        submit(Map.of(), "a", "b");
        ledger.apply(new LedgerCommand.RemoveAgents(List.of("pod-a", "pod-b"), "scaled down"));
        assertEquals("FAILED null Undecided", end());
    }

    @Test
    void answersThatLookTheSameAreToldApart() {
        submit(Map.of("threshold", "1"), "a", "b", "c");
        say(0, "{\n 1}");
        say(1, "{\n 2}");
        assertEquals(List.of("{", "{ #2"),
                decision().question().options().stream().map(Question.Option::name).toList());
    }

    @Test
    void aTaskThatIsCancelledDecidesNothing() {
        submit(Map.of(), "a", "b");
        say(0, "1");
        ledger.apply(new LedgerCommand.Cancel("t", "no"));
        end("candidate/1", "b", Ending.CANCELLED, "");
        assertEquals("CANCELLED null Cancelled", end());
        assertEquals(Decision.Outcome.Kind.CANCELLED, Objects.requireNonNull(decision().outcome()).kind());
    }

    @Test
    void aVetoTakesTheResultBack() {
        submit(Map.of("veto.by", "queen", "veto.window", "1m"), "a", "b");
        say(0, "1");
        say(1, "1");
        assertEquals(Decision.State.PROVISIONAL, decision().state());
        assertNull(ledger.task("t").outcome());
        ledger.apply(new LedgerCommand.ActOnDecision("t", LedgerCommand.ActOnDecision.Act.VETO, "no", 0));
        assertEquals("FAILED null Undecided", end());
    }

    @Test
    void theWarningOfATieFollowsFromTheDecision() {
        submit(TaskSpec.builder().executor("llm"), Map.of("tieBreak", "order"), "a", "b");
        say(0, "42");
        say(1, "41");
        var task = ledger.task("t");
        var reworded = task.with(new Outcome(TaskPhase.COMPLETED, "42", false, null, "other words", Instant.EPOCH, 0));

        assertEquals(1, TaskWarnings.of(reworded, decision()).size());
    }

    @Test
    void theWarningOfATieOutlastsTheDecision() {
        submit(TaskSpec.builder().executor("llm"), Map.of("tieBreak", "order"), "a", "b");
        say(0, "42");
        say(1, "41");
        var stored = ledger.task("t")
                .with(new Outcome(TaskPhase.COMPLETED, "42", false, null,
                        "agreed on by 1 of 2 agents, margin 0 (TieBrokenByOrder)", Instant.EPOCH, 0));

        assertEquals(1, TaskWarnings.of(stored, null).size());
    }
}
