package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.claudeflow.swarm.api.v1alpha1.task.InputSpec.Reference;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How the patch of a task becomes a pull request on GitHub, GitLab, Gitea or Forgejo. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PullRequestSpec(
        @JsonPropertyDescription("Whether it is opened as a draft. Default true.") //
        @Nullable Boolean draft,
        @JsonPropertyDescription("Its title. Default: the first line of the prompt, or the name of the task.") //
        @Size(min = 1, max = 200) @Nullable String title,
        @JsonPropertyDescription("Labels that it gets.") //
        @Size(max = 16) List<@Size(min = 1, max = 50) String> labels,
        @JsonPropertyDescription("Whether a patch may change the definitions of CI, which then run with the secrets of the repository. Default false.") //
        @Nullable Boolean allowCiChanges,
        @JsonPropertyDescription("Secret with a token that may write. It reaches no agent. Default: the Secret of the repository.") //
        @Nullable Reference secretRef,
        @JsonPropertyDescription("The branch with the patch. It begins with swarm/. Default: one that follows from the name and the UID of the task.") //
        @Size(max = 200) @Pattern("^swarm/[A-Za-z0-9][A-Za-z0-9_-]*$") @Nullable String branch,
        @JsonPropertyDescription("The branch into which it is to be merged. Default: the ref of the input, else the default branch.") //
        @Size(min = 1, max = 253) @Nullable String base,
        @JsonPropertyDescription("The number of an issue that merging it closes.") //
        @Min(1) @Nullable Long issue,
        @JsonPropertyDescription("With repositories.issueLabel: further issues wait while a repository has this many open pull requests of the swarm. Default 10.") //
        @Min(1) @Max(100) @Nullable Integer maxOpen) {
    public PullRequestSpec {
        labels = Absent.list(labels);
    }
}
