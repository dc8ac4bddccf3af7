package io.claudeflow.swarm.mesh.llm;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** The limits of a task, as in {@link LlmSettings}. */
public record TaskBudget(@Nullable Long tokens, @Nullable Integer turns, @Nullable BigDecimal cost) {
    public static final TaskBudget NONE = new TaskBudget(null, null, null);

    public TaskBudget {
        // 3 and 3.0 are the same limit.
        cost = cost == null ? null : new BigDecimal(cost.stripTrailingZeros().toPlainString());
    }

    /** These limits, and the other's where this one has none. */
    public TaskBudget over(TaskBudget other) {
        return new TaskBudget(tokens == null ? other.tokens : tokens, turns == null ? other.turns : turns,
                cost == null ? other.cost : cost);
    }
}
