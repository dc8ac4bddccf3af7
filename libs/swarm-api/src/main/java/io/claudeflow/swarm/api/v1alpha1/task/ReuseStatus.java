package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** How the items of a task with {@code spec.reuse} have got their results. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ReuseStatus(
        @JsonPropertyDescription("Items that have taken a stored result.") //
        @Nullable Integer reused,
        @JsonPropertyDescription("Items that have run.") //
        @Nullable Integer ran) {}
