package io.claudeflow.swarm.jobs.table.items;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.UsageCost;
import io.claudeflow.swarm.mesh.llm.Costs;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A task that runs only some of the items. */
public record Sample(int size, int total) {
    /** Returns lines that estimate the tokens and the cost of all items from the status of the sample's task. */
    public List<String> projection(TaskStatus status, List<JsonNode> runs) {
        var usage = status.usage();
        var reuse = status.reuse();
        var sample = String.format(Locale.ROOT, "This was a sample of %,d of %,d items. ", size, total);
        long completed = answeredByModel(status, runs);
        if (reuse != null && reuse.reused() == size) {
            return List.of(sample + "Its results were all reused, so there are no tokens to project.");
        }
        if (usage == null || usage.calls() == 0 || completed <= 0) {
            return List.of(sample + "None has completed with a call of a model, so there are no tokens to project.");
        }
        double factor = (double) total / completed;
        var cost = cost(usage.cost(), factor).map(amount -> ", and cost " + amount + ".")
                .orElse(". To see the cost, set a price with swarm llm use --price.");
        return List.of(sample + usage.line(),
                String.format(Locale.ROOT, "All items would take about %,.0f input and %,.0f output tokens",
                        factor * usage.inputTokens(), factor * usage.outputTokens()) + cost);
    }

    /** Returns how many of a task's runs have completed without a kept answer. */
    public static long answeredByModel(TaskStatus status, List<JsonNode> runs) {
        return runs.stream()
                .filter(run -> !run.has("duplicateOf") && run.path("phase").asText().equals("Completed"))
                .count()
                - (status.reuse() == null ? 0 : status.reuse().reused());
    }

    /** Returns a text such as "about $4.20" for that multiple of a cost; empty if a call had no price. */
    public static Optional<String> cost(UsageCost measured, double factor) {
        return Optional.ofNullable(measured.amount())
                .map(amount -> "about "
                        + Costs.amount(new BigDecimal(factor * amount.doubleValue(), new MathContext(2)),
                                measured.basis().currency()));
    }
}
