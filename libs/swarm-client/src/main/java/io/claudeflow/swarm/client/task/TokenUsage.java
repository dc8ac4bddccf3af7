package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Optional;

/** The calls and tokens that a task has used, and what they have cost. */
public record TokenUsage(long calls, long inputTokens, long cachedTokens, long outputTokens, UsageCost cost) {
    /** Reads the field {@code usage} of a status, which is missing until the task has called a model. */
    public static Optional<TokenUsage> of(JsonNode usage) {
        if (!usage.isObject()) {
            return Optional.empty();
        }
        return Optional.of(new TokenUsage(usage.path("calls").asLong(), usage.path("inputTokens").asLong(),
                usage.path("cachedTokens").asLong(), usage.path("outputTokens").asLong(), UsageCost.of(usage)));
    }

    /** The figures on one line, for people. */
    public String line() {
        return String.format(Locale.ROOT, "Calls: %,d. Tokens: %,d input (%,d cached), %,d output.", calls, inputTokens,
                cachedTokens, outputTokens) + cost.byModel().map(text -> " Cost: " + text + ".").orElse("");
    }
}
