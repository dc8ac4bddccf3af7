package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The numbers of the tasks of a template with {@code spec.repositories}. With an issue label, they count the tasks that still exist. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RepositoriesStatus(
        @JsonPropertyDescription("All of them.") //
        @Nullable Integer total,
        @JsonPropertyDescription("Those that have been created, in the order of the URLs.") //
        @Nullable Integer created,
        @JsonPropertyDescription("Those that have not ended, including those that have not been created.") //
        @Nullable Integer pending,
        @JsonPropertyDescription("Those that have completed.") //
        @Nullable Integer completed,
        @JsonPropertyDescription("Those that have failed.") //
        @Nullable Integer failed,
        @JsonPropertyDescription("Those that were cancelled or deleted.") //
        @Nullable Integer cancelled,
        @JsonPropertyDescription("Those that have delivered a pull request.") //
        @Nullable Integer pullRequests,
        @JsonPropertyDescription("Those whose work is done, and whose delivery has failed.") //
        @Nullable Integer undelivered) {}
