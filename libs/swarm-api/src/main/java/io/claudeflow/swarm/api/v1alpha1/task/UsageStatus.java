package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a task, and the tasks that it has submitted, have used of language models. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record UsageStatus(
        @JsonPropertyDescription("Calls that a provider has answered.") //
        @Nullable Long calls,
        @JsonPropertyDescription("Tokens that were sent, including the cached ones.") //
        @Nullable Long inputTokens,
        @JsonPropertyDescription("Input tokens that the provider read from its cache.") //
        @Nullable Long cachedTokens,
        @JsonPropertyDescription("Tokens that the model wrote, including its reasoning.") //
        @Nullable Long outputTokens,
        @JsonPropertyDescription("Cost of all calls; absent unless all had a price in the same currency.") //
        @Nullable Double cost,
        @JsonPropertyDescription("The same for each model that has answered.") //
        List<ModelUsageStatus> models,
        @JsonPropertyDescription("Currency of the cost, and whether it is an estimate.") //
        @Nullable CostBasisStatus costBasis) {
    public UsageStatus {
        models = Absent.list(models);
    }
}
