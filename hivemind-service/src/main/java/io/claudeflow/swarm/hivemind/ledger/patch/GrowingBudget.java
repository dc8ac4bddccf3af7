package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.claudeflow.swarm.voting.VotingRules;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** Lets the default budget of a job grow with the parts of a divided failure. A limit that a person has set never grows. */
public final class GrowingBudget {
    /** The default is meant for three candidates, and a part may spend as much as one of them. */
    private static final int PARTS_PER_DEFAULT = 3;

    private GrowingBudget() {}

    /** Returns the task's settings with the limits that hold now. */
    public static LlmSettings of(Task task) {
        var settings = task.spec().llm();
        var growing = task.spec().consensus().fields().get(VotingRules.GROWING_BUDGET);
        if (growing == null || !Division.isDivided(task)) {
            return settings;
        }
        var limit = new BigDecimal(growing);
        var grown = limit.multiply(BigDecimal.valueOf(PARTS_PER_DEFAULT + Division.parts(task).size()))
                .divide(BigDecimal.valueOf(PARTS_PER_DEFAULT), 2, RoundingMode.DOWN);
        var tokens = settings.tokens();
        var cost = settings.cost();
        return settings.with(new TaskBudget(
                tokens != null && limit.compareTo(BigDecimal.valueOf(tokens)) == 0 ? (Long) grown.longValue() : tokens,
                settings.turns(), cost != null && limit.compareTo(cost) == 0 ? grown : cost));
    }
}
