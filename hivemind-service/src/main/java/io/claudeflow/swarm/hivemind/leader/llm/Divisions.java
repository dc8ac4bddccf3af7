package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.patch.DivisionSummary;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import org.jspecify.annotations.Nullable;

/** Joins the parts of a divided fix with what they have spent, and with the budget that holds for them. */
public final class Divisions {
    private Divisions() {}

    /** Returns null if the task has no coordinator. */
    public static @Nullable DivisionSummary summary(Task task, LedgerView view) {
        return task.step(StepKey.COORDINATOR) == null
                ? null
                : DivisionSummary.of(task, view.llm().account(task.uid()), TaskDefaults.tokens(task).orElse(null));
    }
}
