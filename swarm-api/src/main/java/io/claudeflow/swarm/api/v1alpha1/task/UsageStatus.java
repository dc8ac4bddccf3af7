package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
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
        @Nullable Long outputTokens) {}
