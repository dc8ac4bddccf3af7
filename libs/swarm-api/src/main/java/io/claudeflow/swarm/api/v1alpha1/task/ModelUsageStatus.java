package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** What a task has used of one language model. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ModelUsageStatus(
        @JsonPropertyDescription("Name of the model. That of a fallback is followed by its provider's host.") //
        @Nullable String model,
        @JsonPropertyDescription("Calls of this model.") //
        @Nullable Long calls,
        @JsonPropertyDescription("Tokens that were sent, including the cached ones.") //
        @Nullable Long inputTokens,
        @JsonPropertyDescription("Input tokens that the provider read from its cache.") //
        @Nullable Long cachedTokens,
        @JsonPropertyDescription("Tokens that the model wrote, including its reasoning.") //
        @Nullable Long outputTokens,
        @JsonPropertyDescription("Cost of these calls; absent unless all had a price.") //
        @Nullable Double cost,
        @JsonPropertyDescription("Currency of the cost, and whether it is an estimate.") //
        @Nullable CostBasisStatus costBasis) {}
