package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** Who has approved or rejected a call of a tool. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DecidedApprovalStatus(
        @JsonPropertyDescription("The ID of the call.") //
        @Nullable String id,
        @JsonPropertyDescription("The name of the tool.") //
        @Nullable String tool,
        @JsonPropertyDescription("False if it was rejected.") //
        @Nullable Boolean approved,
        @JsonPropertyDescription("The name that the client gave for its person.") //
        @Nullable String by,
        @JsonPropertyDescription("When it was decided (RFC 3339).") //
        @Nullable String at,
        @JsonPropertyDescription("Usually 1. Beyond 200 entries, one also counts earlier ones with the same tool, decision and person.") //
        @Nullable Integer calls) {}
