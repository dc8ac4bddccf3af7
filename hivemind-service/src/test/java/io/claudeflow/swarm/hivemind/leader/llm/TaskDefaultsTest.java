package io.claudeflow.swarm.hivemind.leader.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.task.SpentBudget;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TaskDefaultsTest extends PromptFixture {
    private long ids;

    private void submit(String uid, TaskSpec spec) {
        ask(Fixtures.submitTask(uid, TaskOrigin.KUBERNETES, "ns", uid, "", 1, spec, "")).await();
    }

    private Optional<Long> defaultOf(TaskSpec spec) {
        var uid = "task-" + ++ids;
        submit(uid, spec);
        return ledger.image()
                .tasks()
                .stream()
                .filter(task -> task.uid().equals(uid))
                .findFirst()
                .flatMap(TaskDefaults::tokens);
    }

    private static TaskSpec withSubtasks(int count, int items) {
        var names = IntStream.range(0, items).mapToObj(String::valueOf).toList();
        return PROMPT.with(new Workflow(IntStream.range(0, count)
                .mapToObj(number -> Fixtures.subtask("part-" + number, "Why?", List.of(), null, null, names, 0, false))
                .toList(), true));
    }

    private Future<HivemindReply> callAfter(long tokens) {
        gateway.end(used(++ids, "t", tokens));
        return gateway.ask(request(++ids, new StepKey("t", "", 1), 0)).map(ModelCalls.Grant::budget);
    }

    @Test
    void theDefaultGrowsWithItemsAndSubtasks() {
        assertEquals(Optional.of(1_000_000L), defaultOf(PROMPT));
        assertEquals(Optional.of(4_000_000L), defaultOf(withSubtasks(3, 0)));
        assertEquals(Optional.of(50_000_000L), defaultOf(withSubtasks(1, 10_000)));
    }

    @Test
    void aScriptAndATaskWithALimitHaveNoDefault() {
        assertEquals(Optional.empty(), defaultOf(TaskSpec.shell("true")));
        assertEquals(Optional.empty(), defaultOf(PROMPT.withBudget(new TaskBudget(5L, null, null))));
        assertEquals(Optional.empty(), defaultOf(PROMPT.withBudget(new TaskBudget(null, null, BigDecimal.ONE))));
    }

    @Test
    void aSpentDefaultSaysHowToRaiseIt() {
        submit("t", PROMPT);

        assertEquals("the task's budget of 1000000 tokens is spent (1000000 were used); this is the default, so set a"
                + " larger budget.tokens, or run 'swarm task retry --tokens N TASK'",
                callAfter(1_000_000).cause().getMessage());
        assertEquals(Optional.of(SpentBudget.TASK_TOKENS), SpentBudget.namedIn(callAfter(0).cause().getMessage()));

        ask(new HivemindCommand.UpdateTask("t", 2, false, 50, null, new TaskBudget(2_000_000L, null, null))).await();
        assertTrue(callAfter(1).succeeded());
    }

    @Test
    void aTaskOfAnEarlierReleaseStaysWithoutALimitWhenItIsHandedInAgain() {
        leader.applied(apply(new LedgerCommand.Submit(
                new Task.About("t", TaskOrigin.KUBERNETES, "ns", "t", "", 1, PROMPT, ""), null)));

        submit("t", PROMPT);

        assertTrue(callAfter(5_000_000).succeeded());
    }
}
