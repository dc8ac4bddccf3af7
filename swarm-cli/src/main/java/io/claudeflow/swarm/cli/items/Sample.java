package io.claudeflow.swarm.cli.items;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.chat.ChatPrinter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;

/** A task that runs only some of the items. */
public record Sample(int size, int total) {
    /** What all items would take, by the status of that task. */
    public List<String> projection(JsonNode status, List<JsonNode> runs) {
        var usage = status.path("usage");
        var sample = String.format(Locale.ROOT, "This was a sample of %,d of %,d items. ", size, total);
        long completed = runs.stream().filter(run -> run.path("phase").asText().equals("Completed")).count()
                - status.at("/reuse/reused").asInt();
        if (usage.path("calls").asLong() == 0 || completed <= 0) {
            return List.of(sample + "None has completed with a call of a model, so there are no tokens to project.");
        }
        double factor = (double) total / completed;
        var cost = usage.has("cost")
                ? ", and cost about " + new BigDecimal(factor * usage.path("cost").asDouble(), new MathContext(2))
                        .stripTrailingZeros()
                        .toPlainString() + "."
                : ". To see the cost, set llm.prices.";
        return List.of(sample + ChatPrinter.usageLine(usage),
                String.format(Locale.ROOT, "All items would take about %,.0f input and %,.0f output tokens",
                        factor * usage.path("inputTokens").asLong(), factor * usage.path("outputTokens").asLong())
                        + cost);
    }
}
