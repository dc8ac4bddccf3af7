package io.claudeflow.swarm.jobs.table.items;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.mesh.llm.Costs;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;

/** A task that runs only some of the items. */
public record Sample(int size, int total) {
    /** Returns lines that estimate the tokens and the cost of all items from the status of the sample's task. */
    public List<String> projection(TaskStatus status, List<JsonNode> runs) {
        var usage = status.usage();
        var reuse = status.reuse();
        var sample = String.format(Locale.ROOT, "This was a sample of %,d of %,d items. ", size, total);
        long completed = runs.stream()
                .filter(run -> !run.has("duplicateOf") && run.path("phase").asText().equals("Completed"))
                .count()
                - (reuse == null ? 0 : reuse.reused());
        if (reuse != null && reuse.reused() == size) {
            return List.of(sample + "Its results were all reused, so there are no tokens to project.");
        }
        if (usage == null || usage.calls() == 0 || completed <= 0) {
            return List.of(sample + "None has completed with a call of a model, so there are no tokens to project.");
        }
        double factor = (double) total / completed;
        var sampleCost = usage.cost().amount();
        var cost = sampleCost != null
                ? ", and cost about "
                        + Costs.amount(new BigDecimal(factor * sampleCost.doubleValue(), new MathContext(2)),
                                usage.cost().basis().currency())
                        + "."
                : ". To see the cost, set a price with swarm llm use --price.";
        return List.of(sample + usage.line(),
                String.format(Locale.ROOT, "All items would take about %,.0f input and %,.0f output tokens",
                        factor * usage.inputTokens(), factor * usage.outputTokens()) + cost);
    }
}
