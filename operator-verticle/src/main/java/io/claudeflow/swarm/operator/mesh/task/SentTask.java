package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What this process has sent to the ledger for a task.
 *
 * @param refused why the ledger did not accept the last change; null: it did
 */
record SentTask(boolean submitted, @Nullable Instant cancelledAt, long generation, @Nullable ConditionState refused) {
    static final SentTask NOTHING = new SentTask(false, null, 0, null);

    SentTask cancelled(Instant at) {
        return new SentTask(submitted, at, generation, refused);
    }

    SentTask updated(long next, @Nullable ConditionState why) {
        return new SentTask(submitted, cancelledAt, next, why);
    }
}
