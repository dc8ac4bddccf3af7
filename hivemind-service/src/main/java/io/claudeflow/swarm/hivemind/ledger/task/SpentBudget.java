package io.claudeflow.swarm.hivemind.ledger.task;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The budget that has ended a step. The ledger stores only the refusal that the hive-mind has given to the step's call of a model, so this class decodes
 * that refusal, and the APIs show the result as a field. The pattern has to go on matching the refusals that are stored. Pure.
 */
public enum SpentBudget {
    TASK_TOKENS,
    TASK_COST,
    SWARM_TOKENS;

    private static final Pattern REFUSAL = Pattern.compile("the (task|swarm)'s budget of ([^;]{1,80}) is spent");

    /** Empty if the message of a step or a task has no such refusal. */
    public static Optional<SpentBudget> namedIn(@Nullable String message) {
        var refusal = REFUSAL.matcher(Objects.requireNonNullElse(message, ""));
        if (!refusal.find()) {
            return Optional.empty();
        }
        if (refusal.group(1).equals("swarm")) {
            return Optional.of(SWARM_TOKENS);
        }
        return Optional.of(refusal.group(2).endsWith(" tokens") ? TASK_TOKENS : TASK_COST);
    }
}
