package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.leader.decisions.AwaitedVoters;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Open decisions while the pods of their voters are replaced or restarted. */
class AwaitedVotersTest extends TestLeader {
    private static final List<String> AGENTS = List.of("a", "b", "c");
    private static final List<String> PODS = List.of("pod-a", "pod-b", "pod-c");
    private static final long LEASES = 30_000;

    @BeforeEach
    void agents() {
        AGENTS.forEach(uid -> join(uid, "coder"));
        commit();
    }

    private static VotingRules rules(boolean secondEdition) {
        var settings = new DecisionSettings(Map.of("deadline", "1h"));
        return VotingRules.of(secondEdition ? VotingRules.edition(settings) : settings);
    }

    private static List<Voter> electorate() {
        return AGENTS.stream().map(uid -> new Voter(uid, uid, Voter.ONE, false, false)).toList();
    }

    private void write(LedgerCommand command) {
        leader.applied(apply(command));
    }

    private void open(boolean secondEdition) {
        write(new LedgerCommand.OpenDecision("d", "user", Question.yesOrNo("shall we?"), rules(secondEdition),
                electorate()));
    }

    private void cast(String agent, int option) {
        var applied = apply(new LedgerCommand.CastBallot("d", agent, List.of(option), agent, "", 0));
        leader.applied(applied);
        assertInstanceOf(LedgerResult.Receipt.class, applied.results().getFirst());
    }

    private void tell(HivemindCommand... commands) {
        var answers = Stream.of(commands).map(leader.role()::handle).toList();
        commit();
        answers.forEach(answer -> assertTrue(answer.succeeded()));
    }

    private static HivemindCommand nextPod(String uid) {
        return new HivemindCommand.DeclareAgents(List.of(new AgentDeclaration(uid, uid, "next-" + uid, "coder", 50,
                List.of(), List.of(), Map.of(), 2, true, 1, null)), null);
    }

    private static HivemindCommand gone(List<String> pods) {
        return new HivemindCommand.RemoveAgents(pods, "its pod is gone");
    }

    private void pass(long millis) {
        time += millis;
        leader.tick();
        commit();
    }

    private void restartLeader() {
        leader.leading(2, new LedgerView(ledger.image(), Step.NEVER));
        commit();
    }

    private Decision decision() {
        return ledger.image().decisions().decisions().getFirst();
    }

    private String state() {
        var outcome = decision().outcome();
        return outcome == null ? decision().state().name() : outcome.kind().name();
    }

    private List<String> pods() {
        return ledger.image().agents().stream().map(agent -> agent.declaration().podUid()).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastVoterDecidesFromItsNextPod(boolean secondEdition) {
        open(secondEdition);
        cast("a", 0);
        cast("b", 1);

        tell(gone(PODS));
        assertEquals(List.of("none/c"), pods(), "no token of a pod that is gone is accepted");
        pass(LEASES);
        tell(nextPod("c"));
        pass(LEASES);

        assertEquals("OPEN", state());
        cast("c", 0);
        assertEquals("APPROVED", state());
    }

    @Test
    void aCompleteListWithoutTheirPodsKeepsTheVoters() {
        open(false);

        tell(new HivemindCommand.DeclareAgents(List.of(), Long.MAX_VALUE));
        restartLeader();
        pass(LEASES);

        assertEquals("OPEN", state());
        assertEquals(List.of("none/a", "none/b", "none/c"), pods());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void votersMayStartSlowlyAfterARestartOfTheSwarm(boolean secondEdition) {
        open(secondEdition);
        cast("a", 0);
        cast("b", 1);

        restartLeader();
        pass(LEASES);

        assertEquals("OPEN", state());
        assertEquals(List.of("c"),
                ledger.image().agents().stream().filter(agent -> !agent.lost()).map(Agent::uid).toList());
    }

    @Test
    void aVoterThatFallsSilentIsLostWhenItsLeaseEnds() {
        open(true);
        cast("a", 0);
        cast("b", 1);

        pass(LEASES);

        assertEquals("REJECTED", state());
    }

    @Test
    void aVoterWithoutANextPodIsRemovedInTheEnd() {
        open(true);
        cast("a", 0);
        cast("b", 1);
        tell(gone(PODS));

        pass(AwaitedVoters.MAX_SILENCE_MILLIS);

        assertEquals("REJECTED", state());
        assertEquals(List.of(), pods());
    }

    @Test
    void aVoterWithoutAPodIsRemovedWhenTheOthersHaveDecided() {
        open(true);
        tell(gone(List.of("pod-c")));
        cast("a", 0);
        cast("b", 0);

        pass(1);

        assertEquals(List.of("pod-a", "pod-b"), pods());
    }

    @Test
    void theEndOfAPodDoesNotUndoTheDeclarationOfTheNextOne() {
        open(true);

        tell(nextPod("c"), gone(List.of("pod-c")));

        assertEquals(List.of("pod-a", "pod-b", "next-c"), pods());
    }

    @Test
    void answersThatWereHandedBackWaitForTheNextPods() {
        var spec = Samples.SPEC.toBuilder().strategy(Strategy.CONSENSUS).build();
        write(Samples.submit("t", TaskOrigin.KUBERNETES, spec));
        commit();
        var task = ledger.image().tasks().getFirst();
        restartLeader();
        for (var step : task.steps().subList(1, 4)) {
            write(new LedgerCommand.HandBackStep(task.key(step), Objects.requireNonNull(step.holder()).agentUid(),
                    null));
        }

        tell(gone(PODS));
        pass(LEASES);

        assertEquals("SCHEDULED", state());
        assertEquals(List.of(StepPhase.WAITING, StepPhase.WAITING, StepPhase.WAITING),
                ledger.image().tasks().getFirst().steps().stream().skip(1).map(Step::phase).toList());
    }
}
