package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The limits of all calls of language models in a swarm. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BudgetSpec(
        @JsonPropertyDescription("Input and output tokens together. Default: no limit.") //
        @Min(0) @Nullable Long tokens,
        @JsonPropertyDescription("The period after which the count begins again, for example 24h. Default: never.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.DURATION) @Nullable String every,
        @JsonPropertyDescription("Requests per minute to each provider. Further ones wait, by priority. Default: no limit.") //
        @Min(1) @Max(1_000_000) @Nullable Integer requestsPerMinute) {}
