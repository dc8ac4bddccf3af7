package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;
import org.jspecify.annotations.Nullable;

/** What has become of the pull request of a task. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PullRequestStatus(
        @JsonPropertyDescription("Refused: the work has not begun. Delivering: the work is done. Then Delivered, NoChanges or Failed.") //
        @Nullable State state,
        @JsonPropertyDescription("Its web page.") //
        @Nullable String url,
        @JsonPropertyDescription("Its number in the repository.") //
        @Nullable Long number,
        @JsonPropertyDescription("The branch with the patch.") //
        @Nullable String branch,
        @JsonPropertyDescription("The branch into which it is to be merged.") //
        @Nullable String base,
        @JsonPropertyDescription("The commit with the patch.") //
        @Nullable String commit,
        @JsonPropertyDescription("When the work was done (RFC 3339). The commit has this time, so that a repeated delivery makes the same commit.") //
        @Nullable String committedAt) {
    /** How far the delivery has come. */
    public enum State {
        REFUSED,
        DELIVERING,
        DELIVERED,
        NO_CHANGES,
        FAILED;

        @JsonValue
        public String word() {
            return EnumWords.pascal(this);
        }
    }
}
