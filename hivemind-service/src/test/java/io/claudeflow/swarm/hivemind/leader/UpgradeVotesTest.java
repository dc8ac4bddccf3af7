package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.leader.decisions.AwaitedVoters;
import io.claudeflow.swarm.hivemind.leader.term.LeaderConfig;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.SessionId;
import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.agent.v1.Register;
import io.claudeflow.swarm.mesh.agent.v1.StepResult;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.voting.Ballot;
import io.claudeflow.swarm.voting.Decision;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Votes of the agents a and b, which are from before an upgrade and get new pods. */
class UpgradeVotesTest extends TestLeader {
    private static final Duration SLOW_POD = Duration.ofSeconds(50);
    private static final Map<String, String> REVOTE = Map.of("ballot.task", "echo for", "close", "deadline",
            "ballots.revote", "true");

    private long term = 1;

    @Override
    protected Duration reconnectTime() {
        return LeaderConfig.RECONNECT_TIME;
    }

    @BeforeEach
    void restart() {
        join("a", "coder");
        join("b", "coder");
        restartReplicas();
    }

    @Test
    void aVoteWaitsForAgentsWhoseOldPodsAreSlowToEnd() {
        var a = connectOldPod("a");
        var b = connectOldPod("b");
        submitVote();
        commit();

        sessions().closed(a);
        sessions().closed(b);
        pass(SLOW_POD);
        removeOldPod("a");
        removeOldPod("b");
        answer(connectNewPod("a"));
        answer(connectNewPod("b"));

        assertEquals("agreed on by 2 of 2 agents, margin 1", taskMessage());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVoteThatOpensWhileAnOldPodIsRemovedWaitsForTheNewOne(boolean oldPodHasConnected) {
        if (oldPodHasConnected) {
            connectOldPod("a");
        }
        submitVote();
        commitNext();

        removeOldPod("a");
        pass(Duration.ofSeconds(1));
        answer(connectNewPod("b"));
        answer(connectNewPod("a"));

        assertEquals("agreed on by 2 of 2 agents, margin 1", taskMessage());
    }

    @Test
    void aVoteOutlastsItsDeadlineWhileAVoterKeepsItsOldPod() {
        connectOldPod("b");
        submitVote();
        commit();
        var a = connectNewPod("a");
        answer(a);

        keepOldPodsFor(Duration.ofMinutes(3), "b");
        answer(connectNewPod("b"));

        assertEquals("agreed on by 2 of 2 agents, margin 1", taskMessage());
    }

    @Test
    void aScriptIsAskedForItsBallotOnceItsAgentHasANewPod() {
        propose(Map.of("ballot.task", "echo for"));

        keepOldPodsFor(Duration.ofMinutes(3), "a", "b");
        var newPods = List.of(connectNewPod("a"), connectNewPod("b"));
        pass(Duration.ofSeconds(1));

        assertEquals(List.of(1, 1), newPods.stream().map(session -> assignments(session).size()).toList());
    }

    @Test
    void aNewPodIsAskedWhileTheScriptOfAnotherVoterStillRuns() {
        connectNewPod("a");
        connectOldPod("b");
        propose(Map.of("ballot.task", "sleep 360; echo for", "poll", "all"));

        keepOldPodsFor(Duration.ofSeconds(3), "b");
        var b = connectNewPod("b");
        pass(Duration.ofSeconds(1));

        assertEquals(1, assignments(b).size());
    }

    @Test
    void aBallotTaskThatIsQueuedAtTheRestartWaitsForTheNewPod() {
        Stream.of("a", "b").forEach(uid -> sessions().closed(join(uid, "coder")));
        propose(Map.of("ballot.task", "echo for"));
        assertEquals(List.of(StepPhase.WAITING, StepPhase.WAITING), phasesOf("ballot"));
        restartReplicas();

        keepOldPodsFor(Duration.ofMinutes(3), "a", "b");
        var newPods = List.of(connectNewPod("a"), connectNewPod("b"));
        pass(Duration.ofSeconds(1));

        assertEquals(List.of(1, 1), newPods.stream().map(session -> assignments(session).size()).toList());
        assertEquals(Decision.State.OPEN, decision().state());
        tasks("ballot").forEach(task -> assertEquals(time + 120_000.0, task.birth().deadline(), 1_100));
    }

    @Test
    void aQueuedBallotTaskEndsIfItsVoteIsOverBeforeTheNewPodComes() {
        Stream.of("a", "b").forEach(uid -> sessions().closed(join(uid, "coder")));
        propose(Map.of("ballot.task", "echo for"));
        restartReplicas();
        keepOldPodsFor(Duration.ofSeconds(5), "a", "b");

        leader.applied(apply(new LedgerCommand.ActOnDecision("d", LedgerCommand.ActOnDecision.Act.CANCEL, "", 0)));
        keepOldPodsFor(Duration.ofMinutes(1), "a", "b");

        assertEquals(List.of(StepPhase.FINISHED, StepPhase.FINISHED), phasesOf("ballot"));
    }

    @Test
    void aVoteWithRevoteWaitsForTheBallotsThatItNeeds() {
        propose(REVOTE);

        keepOldPodsFor(Duration.ofMinutes(3), "a", "b");
        var newPods = List.of(connectNewPod("a"), connectNewPod("b"));
        pass(Duration.ofSeconds(1));

        assertEquals(List.of(1, 1), newPods.stream().map(session -> assignments(session).size()).toList());
        assertEquals(Decision.State.OPEN, decision().state());
    }

    @Test
    void aVoteWithRevoteEndsAtItsDeadlineIfTheMissingBallotCannotChangeTheResult() {
        join("c", "coder");
        propose(REVOTE);
        Stream.of("a", "b")
                .forEach(uid -> leader.applied(apply(new LedgerCommand.CastBallot("d", uid, List.of(0), uid, "", 0))));

        keepOldPodsFor(Duration.ofMinutes(3), "a", "b", "c");

        assertEquals(Decision.Outcome.Kind.APPROVED, Objects.requireNonNull(decision().outcome()).kind());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aJudgeWaitsForTheNewPodOfItsAgent(boolean queuedAtTheRestart) {
        var oldPods = Stream.of("a", "b", "c").map(uid -> join(uid, "coder")).toList();
        submitVote(Map.of("ballots.own", "excluded", "candidates.judge", "true", "deadline", "2m"));
        commit();
        oldPods.forEach(session -> answer(session, "the answer of " + session));
        oldPods.forEach(sessions()::closed);
        if (queuedAtTheRestart) {
            pass(Duration.ofSeconds(1));
        }
        assertEquals(Collections.nCopies(queuedAtTheRestart ? 3 : 0, StepPhase.WAITING), phasesOf("judge"));
        restartReplicas();

        keepOldPodsFor(Duration.ofMinutes(3), "a", "b", "c");
        var newPods = Stream.of("a", "b", "c").map(this::connectNewPod).toList();
        pass(Duration.ofSeconds(1));
        newPods.forEach(session -> answer(session, "{\"reason\":\"it is right\",\"best\":1}"));
        pass(Duration.ofSeconds(1));

        assertEquals(Collections.nCopies(3, "it is right"), decision().ballots().stream().map(Ballot::reason).toList());
    }

    @Test
    void anOldAgentWithoutANewPodIsRemovedInTheEnd() {
        connectOldPod("a");
        removeOldPod("a");

        pass(Duration.ofMillis(AwaitedVoters.MAX_SILENCE_MILLIS));

        assertEquals(List.of("b"), ledger.image().agents().stream().map(Agent::uid).toList());
    }

    private void restartReplicas() {
        commit();
        leader.leading(++term, new LedgerView(ledger.image(), Step.NEVER));
        commit();
    }

    private void propose(Map<String, String> settings) {
        send(new HivemindCommand.ProposeDecision("d", "user", "shall we?", new DecisionSettings(settings)));
        commit();
    }

    private Decision decision() {
        return new LedgerView(ledger.image(), Step.NEVER).decisions().iterator().next();
    }

    private Stream<Task> tasks(String name) {
        return ledger.image().tasks().stream().filter(task -> task.about().name().equals(name));
    }

    private List<StepPhase> phasesOf(String name) {
        return tasks(name).map(task -> task.root().phase()).toList();
    }

    private void submitVote() {
        submitVote(Map.of("quorum", "1"));
    }

    private void submitVote(Map<String, String> settings) {
        var spec = Samples.SPEC.toBuilder()
                .strategy(Strategy.CONSENSUS)
                .consensus(new DecisionSettings(settings))
                .build();
        send(Fixtures.submitTask("t", TaskOrigin.CLIENT, "ns", "t", "", 1, spec, ""));
    }

    private void send(HivemindCommand command) {
        assertNull(leader.role().handle(command).cause());
    }

    private SessionId connectOldPod(String uid) {
        release = "development";
        return register(uid, Register.newBuilder().setSession("old"));
    }

    private void keepOldPodsFor(Duration duration, String... uids) {
        for (long second = 0; second < duration.toSeconds(); second++) {
            List.of(uids).forEach(this::connectOldPod);
            pass(Duration.ofSeconds(1));
        }
    }

    private void removeOldPod(String uid) {
        send(new HivemindCommand.RemoveAgents(List.of("pod-" + uid), "its pod is gone"));
        commit();
    }

    private SessionId connectNewPod(String uid) {
        send(new HivemindCommand.DeclareAgents(List.of(new AgentDeclaration(uid, uid, "pod-new-" + uid, "coder", 50,
                List.of(), List.of(), Map.of(), 2, true, 1, null)), null));
        commit();
        release = Release.VERSION;
        var session = register("new-" + uid, Register.newBuilder().setSession("new"));
        commit();
        return session;
    }

    private List<GatewayFrame> assignments(SessionId session) {
        return Objects.requireNonNull(told.get(session)).stream().filter(GatewayFrame::hasAssign).toList();
    }

    private void answer(SessionId session) {
        answer(session, "done");
    }

    private void answer(SessionId session, String value) {
        for (var frame : assignments(session)) {
            var result = StepResult.newBuilder()
                    .setStep(frame.getAssign().getStep())
                    .setOutcome(Outcome.SUCCEEDED)
                    .setValue(value);
            sessions().frames(session, List.of(AgentFrame.newBuilder().setResult(result).build()));
        }
        commit();
    }

    private void pass(Duration duration) {
        time += duration.toMillis();
        leader.tick();
        commit();
    }

    private String taskMessage() {
        return String.valueOf(Objects.requireNonNull(ledger.image().tasks().getFirst().outcome()).message());
    }
}
