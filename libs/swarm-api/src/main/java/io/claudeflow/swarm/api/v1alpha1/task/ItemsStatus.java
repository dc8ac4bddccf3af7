package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** How the items of a task have ended. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ItemsStatus(
        @JsonPropertyDescription("The items of all subtasks.") //
        @Nullable Integer total,
        @JsonPropertyDescription("Items that have run and failed.") //
        @Nullable Integer failed,
        @JsonPropertyDescription("With spec.each.sources: items whose answers are to check.") //
        @Nullable Integer toCheck,
        @JsonPropertyDescription("If the task has failed because a subtask has: the message without the count of failed items.") //
        @Nullable String firstFailure,
        @JsonPropertyDescription("The warning that counts the items to check.") //
        @Nullable String toCheckWarning) {}
