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
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How the patch of a task becomes a pull request on GitHub, GitLab, Gitea or Forgejo. */
@ValidationRule(value = "has(self.number) || !has(self.branch) || self.branch.matches('^swarm/[A-Za-z0-9][A-Za-z0-9_-]*$')", //
        message = "branch has to be swarm/ and a name of letters, digits, - and _, unless number names an open pull request")
@ValidationRule(value = "!has(self.number) || has(self.branch)", //
        message = "number needs branch, which names the branch of that pull request")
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
        @JsonPropertyDescription("The branch with the patch. Without number, it begins with swarm/. Default: one that follows from the name and the UID of the task.") //
        @Size(max = 200) @Nullable String branch,
        @JsonPropertyDescription("The branch into which it is to be merged. Default: the ref of the input, else the default branch.") //
        @Size(min = 1, max = 253) @Nullable String base,
        @JsonPropertyDescription("The number of an issue that merging it closes.") //
        @Min(1) @Nullable Long issue,
        @JsonPropertyDescription("With repositories.issueLabel: further issues wait while a repository has this many open pull requests of the swarm. Default 10.") //
        @Min(1) @Max(100) @Nullable Integer maxOpen,
        @JsonPropertyDescription("The number of an open pull request that gets the patch as one further commit. It needs branch, and the ref of the input has to be that branch or its last commit. Default: a new pull request.") //
        @Min(1) @Nullable Long number,
        @JsonPropertyDescription("The author and committer of the commit, written as Name <address>, for servers that accept only known authors. Default: Swarm <swarm@noreply.invalid>.") //
        @Size(max = 300) @Pattern("^[^<>\\s][^<>\\n]* <[^<>@\\s]+@[^<>@\\s]+>$") @Nullable String author) {
    public PullRequestSpec {
        labels = Absent.list(labels);
    }
}
