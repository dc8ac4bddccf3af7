package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** How much data of one kind a task has produced. Readers compare it with what they find once the ledger has dropped the task. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DataStatus(
        @JsonPropertyDescription("artifacts, changes, result, conversation or log.") //
        @Nullable String kind,
        @JsonPropertyDescription("How many there are: one for each step, and for logs one for each attempt.") //
        @Nullable Integer pieces,
        @JsonPropertyDescription("Their size together.") //
        @Nullable Long bytes) {}
