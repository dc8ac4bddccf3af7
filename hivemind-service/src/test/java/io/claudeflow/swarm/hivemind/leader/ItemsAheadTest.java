package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.SessionId;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.agent.v1.Reject;
import io.claudeflow.swarm.mesh.agent.v1.StepResult;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.Retries;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The agent a has two slots. */
class ItemsAheadTest extends TestLeader {
    private SessionId agent = new SessionId(0, 0);
    private int finished;

    @BeforeEach
    void connect() {
        agent = register("process");
    }

    @Test
    void anAgentThatFinishesItemsQuicklyGetsFurtherOnesAhead() {
        submitItems(OnLost.RETRY);
        finish(10, 3);

        assertEquals(2 + 5, held().size());
        assertEquals(2, assigned(agent).getLast().getAhead().getSlots());
        assertEquals(1, nextLoad().running(), "only the two items that have a slot count for the autoscaler");
    }

    @Test
    void slowItemsAreNotGivenAhead() {
        submitItems(OnLost.RETRY);
        finish(10, 500);

        assertEquals(2, held().size());
    }

    @Test
    void itemsThatMustNotRunTwiceAreNotGivenAhead() {
        submitItems(OnLost.NEVER);
        finish(10, 3);

        assertEquals(2, held().size());
    }

    @Test
    void aReturnedItemMovesToAnIdleAgentAsItsFirstAttempt() {
        submitItems(OnLost.RETRY);
        finish(10, 3);
        var item = assigned(agent).getLast();
        time += 1_000;
        giveBack(item, item.getAhead().getTicket());
        var other = join("b", "coder");
        commit();

        assertEquals(item.getStep(), assigned(other).getFirst().getStep());
        assertEquals(1, item.getStep().getAttempt());
    }

    @Test
    void aRepeatedReturnDoesNotUndoTheNextAssignment() {
        submitItems(OnLost.RETRY);
        finish(10, 3);
        var first = assigned(agent).getLast();
        giveBack(first, first.getAhead().getTicket());
        var second = assigned(agent).getLast();
        assertEquals(first.getStep(), second.getStep());
        assertTrue(second.getAhead().getTicket() > first.getAhead().getTicket());

        giveBack(first, first.getAhead().getTicket());
        assertEquals(second, assigned(agent).getLast());
        assertTrue(step(second).waitsAtAgent());
    }

    @Test
    void theLossOfItsAgentCostsAnItemThatWaitedThereNoRetry() {
        submitItems(OnLost.RETRY);
        finish(10, 3);
        var item = assigned(agent).getLast();
        sessions().closed(agent);
        leader.applied(apply(new LedgerCommand.LoseAgent("a", "silent")));

        assertEquals(List.of(StepPhase.WAITING, 0), List.of(step(item).phase(), step(item).charged()));
    }

    @Test
    void anItemThatIsReturnedAfterACancellationHasNoAttempt() {
        submitItems(OnLost.RETRY);
        finish(10, 3);
        var item = assigned(agent).getLast();
        leader.applied(apply(new LedgerCommand.Cancel("t", "stop")));
        giveBack(item, item.getAhead().getTicket());

        assertEquals(List.of(StepPhase.FINISHED, 0), List.of(step(item).phase(), step(item).begun()));
    }

    @Test
    void noItemIsGivenAheadOfAMoreUrgentTask() {
        submitItems(OnLost.RETRY);
        finish(10, 3);
        submit("urgent", Samples.SPEC.withPriority(100));
        int before = assigned(agent).size();
        finish(6, 3);

        assertEquals("urgent", assigned(agent).get(before).getName());
        assertFalse(assigned(agent).get(before).hasAhead());
    }

    @Test
    void itemsWhoseResultsWereHeldBackCompleteDespiteACancellation() {
        submitItems(OnLost.RETRY);
        finish(10, 3);
        var item = assigned(agent).get(finished);
        leader.applied(apply(new LedgerCommand.Cancel("t", "stop")));
        finish(1, 3);

        assertTrue(item.hasAhead() && step(item).hasCompleted());
    }

    @Test
    void aCancellationNamesTheTicket() {
        submitItems(OnLost.RETRY);
        finish(10, 3);
        var item = assigned(agent).getLast();
        leader.applied(apply(new LedgerCommand.Cancel("t", "stop")));

        assertEquals(item.getAhead().getTicket(), sent.getLast().getCancelStep().getTicket());
    }

    @Test
    void aQuietItemThatSucceedsDuringACancellationCompletes() {
        var items = IntStream.range(0, 300).mapToObj(Integer::toString).toList();
        apply(Samples.submit("t", TaskOrigin.KUBERNETES, TaskSpec.builder()
                .executor("llm")
                .workflow(new Workflow(List.of(Fixtures.subtask("each", "ask", List.of(), null, null, items, 0, false)),
                        true))
                .build()));
        var key = new StepKey("t", "sub/each/299", 1);
        apply(new LedgerCommand.Assign(key, Samples.assignment("a")));
        apply(new LedgerCommand.Cancel("t", "stop"));
        apply(Fixtures.stepFinished(key, "a", LedgerCommand.Ending.SUCCEEDED, 0, "paid", false, 7, ""));

        assertTrue(Objects.requireNonNull(task().step(key.path())).hasCompleted());
        assertEquals(TaskPhase.CANCELLED, task().phase());
    }

    private void submitItems(OnLost onLost) {
        var items = IntStream.range(0, 100).mapToObj(Integer::toString).toList();
        submit("t", Samples.spec(null, null, new Retries(2, Duration.ofSeconds(1), Duration.ofSeconds(3), onLost))
                .with(new Workflow(List.of(Fixtures.subtask("each", ":", List.of(), null, null, items, 0, false)),
                        true)));
    }

    private void submit(String uid, TaskSpec spec) {
        assertFalse(
                leader.role().handle(Fixtures.submitTask(uid, TaskOrigin.CLIENT, "ns", uid, "", 1, spec, "")).failed());
        commit();
    }

    private void finish(int items, long millis) {
        for (int left = items; left > 0; left--) {
            say(AgentFrame.newBuilder()
                    .setResult(StepResult.newBuilder()
                            .setStep(assigned(agent).get(finished++).getStep())
                            .setOutcome(Outcome.SUCCEEDED)
                            .setDurationMillis(millis)));
        }
    }

    private void giveBack(Assign item, long ticket) {
        say(AgentFrame.newBuilder().setReject(Reject.newBuilder().setStep(item.getStep()).setTicket(ticket)));
    }

    private void say(AgentFrame.Builder frame) {
        sessions().frames(agent, List.of(frame.build()));
        commit();
    }

    private List<Assign> assigned(SessionId session) {
        return told.getOrDefault(session, List.of())
                .stream()
                .filter(GatewayFrame::hasAssign)
                .map(GatewayFrame::getAssign)
                .toList();
    }

    private Task task() {
        return ledger.image().tasks().getFirst();
    }

    private Step step(Assign item) {
        return Objects.requireNonNull(task().step(item.getStep().getPath()));
    }

    private List<Step> held() {
        return task().steps().stream().filter(step -> step.phase().held()).toList();
    }
}
