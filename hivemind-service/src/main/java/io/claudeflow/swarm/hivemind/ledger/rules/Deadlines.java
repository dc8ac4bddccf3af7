package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.voting.Decision;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The deadlines of all tasks, steps and decisions, in the order of their times. */
final class Deadlines {
    private final TreeSet<Deadline> all = new TreeSet<>(Deadline.ORDER);

    /** Adds the deadline of a task and those of the given steps of it. */
    void add(Task task, List<Step> steps) {
        each(task, steps, all::add);
    }

    void remove(Task task, List<Step> steps) {
        each(task, steps, all::remove);
    }

    void add(Decision decision) {
        Deadline.of(decision).ifPresent(all::add);
    }

    void remove(Decision decision) {
        Deadline.of(decision).ifPresent(all::remove);
    }

    @Nullable
    Deadline first() {
        return all.isEmpty() ? null : all.first();
    }

    private static void each(Task task, List<Step> steps, Consumer<Deadline> action) {
        if (task.birth().deadline() != Step.NEVER && !task.terminal() && task.termination() == null) {
            action.accept(new Deadline(task.birth().deadline(), task.uid(), Deadline.WHOLE));
        }
        for (var step : steps) {
            if (step.deadline() != Step.NEVER) {
                action.accept(new Deadline(step.deadline(), task.uid(), step.path()));
            }
        }
    }
}
