package io.claudeflow.swarm.mesh.llm;

import org.jspecify.annotations.Nullable;

/** The limits of a task, as in {@link LlmSettings}. */
public record TaskBudget(@Nullable Long tokens, @Nullable Integer turns) {
    public static final TaskBudget NONE = new TaskBudget(null, null);

    /** These limits, and the other's where this one has none. */
    public TaskBudget over(TaskBudget other) {
        return new TaskBudget(tokens == null ? other.tokens : tokens, turns == null ? other.turns : turns);
    }
}
