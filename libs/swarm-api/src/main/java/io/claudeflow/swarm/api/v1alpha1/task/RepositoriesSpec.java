package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.claudeflow.swarm.api.v1alpha1.task.InputSpec.Reference;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The repositories of a template, which creates one task for each of them, or for each of their issues with a label. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RepositoriesSpec(
        @JsonPropertyDescription("Their URLs with http or https, without a user or password.") //
        @Required @Size(min = 1, max = RepositoriesSpec.MAX_URLS) List<@Size(max = 512) @Pattern("^https?://[^/@ ]+/[^ ?#]+$") String> urls,
        @JsonPropertyDescription("Secret with the key token or password, and optionally username. All repositories then have to be on one host.") //
        @Nullable Reference secretRef,
        @JsonPropertyDescription("Runs once for each open issue on which a person with write access has set this label. The task gets the issue in the parameter issue. It needs schedule, pullRequest and a budget.") //
        @Size(min = 1, max = 50) @Pattern("^[^,]+$") @Nullable String issueLabel,
        @JsonPropertyDescription("How many of its tasks run at the same time. Default 4.") //
        @Min(1) @Max(100) @Nullable Integer parallelism,
        @JsonPropertyDescription("With issueLabel: the user names of the only people whose labels and comments count. Default: everybody who may push.") //
        @Size(max = 200) List<@Size(min = 1, max = 255) String> maintainers,
        @JsonPropertyDescription("With issueLabel: whether the label on a pull request, or a review that requests changes on one of the swarm's, starts a task that adds one commit to it. Default false.") //
        @Nullable Boolean reviews,
        @JsonPropertyDescription("With reviews: the branches that may get such a commit, besides those below swarm/. A * stands for any characters, as in renovate/*. CI then runs a model's code on them.") //
        @Size(max = 32) List<@Size(min = 1, max = 200) String> branches,
        @JsonPropertyDescription("With reviews: whether the model gets the ends of the logs of failed CI jobs. They then go to its provider. Default false.") //
        @Nullable Boolean logs) {
    public static final int MAX_URLS = 1_000;
    /** The label of the tasks that such a template has created. Its value is the template's ledger UID. */
    public static final String TEMPLATE_LABEL = "swarm.claudeflow.io/template";

    public RepositoriesSpec {
        urls = Absent.list(urls);
        maintainers = Absent.list(maintainers);
        branches = Absent.list(branches);
    }
}
