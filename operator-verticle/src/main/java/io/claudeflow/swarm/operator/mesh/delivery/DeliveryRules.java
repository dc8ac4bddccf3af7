package io.claudeflow.swarm.operator.mesh.delivery;

import io.claudeflow.swarm.api.v1alpha1.task.RepositoriesSpec;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a task with {@code pullRequest} or {@code repositories} needs. Pure. */
public final class DeliveryRules {
    private DeliveryRules() {}

    /**
     * Why the task cannot run; null: it can.
     *
     * @param sandboxes whether the swarm's agents can make a sandbox
     */
    public static @Nullable String problem(SwarmTaskSpec spec, boolean sandboxes) {
        var repositories = spec.repositories();
        var problem = repositories == null ? null : problem(spec, repositories, sandboxes);
        return problem == null && spec.pullRequest() != null ? problemOfPullRequest(spec) : problem;
    }

    static @Nullable String problemOfPullRequest(SwarmTaskSpec spec) {
        if (spec.repositories() == null && (spec.inputs().size() != 1 || spec.inputs().getFirst().git() == null
                || !Objects.toString(spec.inputs().getFirst().path(), "").matches("\\.?/?"))) {
            return "spec.pullRequest: needs spec.repositories, or exactly one input, which is from git and has no path.";
        }
        if (spec.reuse() != null) {
            return "spec.pullRequest: does not go with spec.reuse, which keeps no changes of files.";
        }
        return ForgeAccess.secret(spec) == null
                ? "spec.pullRequest: needs a token that may write; name its Secret in spec.pullRequest.secretRef."
                : null;
    }

    private static @Nullable String problem(SwarmTaskSpec spec, RepositoriesSpec repositories, boolean sandboxes) {
        if (!spec.inputs().isEmpty() || spec.continues() != null) {
            return "spec.repositories: goes with neither spec.inputs nor spec.continues, because each repository is the input of its task.";
        }
        var problem = problemOfUrls(repositories.urls(), ForgeAccess.secret(spec) != null);
        if (problem != null) {
            return "spec.repositories.urls: " + problem;
        }
        if (spec.pullRequest() != null && spec.pullRequest().number() != null) {
            return "spec.pullRequest.number: does not go with spec.repositories, because a number belongs to one repository; name that in spec.inputs.";
        }
        boolean reviews = Boolean.TRUE.equals(repositories.reviews());
        if (!reviews && !repositories.branches().isEmpty()) {
            return "spec.repositories.branches: needs spec.repositories.reviews: true.";
        }
        if (!reviews && Boolean.TRUE.equals(repositories.logs())) {
            return "spec.repositories.logs: needs spec.repositories.reviews: true.";
        }
        if (reviews && repositories.issueLabel() == null) {
            return "spec.repositories.reviews: needs spec.repositories.issueLabel, which names the label.";
        }
        if (repositories.issueLabel() == null) {
            return repositories.maintainers().isEmpty()
                    ? null
                    : "spec.repositories.maintainers: needs spec.repositories.issueLabel.";
        }
        if (spec.schedule() == null || spec.pullRequest() == null) {
            return "spec.repositories.issueLabel: needs spec.pullRequest, and a spec.schedule that says how often to look for issues, such as {cron: '@every 2m'}.";
        }
        if (spec.budget() == null || spec.budget().tokens() == null && spec.budget().cost() == null) {
            return "spec.repositories.issueLabel: needs spec.budget.tokens or spec.budget.cost, which limits the task of each issue.";
        }
        if (spec.pullRequest().branch() != null || spec.pullRequest().issue() != null) {
            return "spec.repositories.issueLabel: each issue gets its own spec.pullRequest.branch and issue, so remove these fields.";
        }
        if (reviews && spec.pullRequest().labels().stream().anyMatch(repositories.issueLabel()::equalsIgnoreCase)) {
            return "spec.pullRequest.labels: must not have the label " + repositories.issueLabel()
                    + ", with which people ask for a further commit; choose another one.";
        }
        return sharesToken(spec) && (!sandboxes || Boolean.FALSE.equals(spec.sandbox()))
                ? "spec.repositories.issueLabel: the text of an issue could make a model read the token that may write. Remove spec.sandbox: false from the SwarmCluster and the task, or put that token into a second Secret in spec.pullRequest.secretRef."
                : null;
    }

    private static @Nullable String problemOfUrls(List<String> urls, boolean hasSecret) {
        var seen = new HashSet<String>();
        try {
            for (var text : urls) {
                var url = RepositoryUrl.parse(text);
                var server = RepositoryUrl.parse(urls.getFirst()).origin();
                if (!seen.add(url.identity())) {
                    return text + " is there twice.";
                }
                if (hasSecret && !url.origin().equals(server)) {
                    return "a Secret serves one host, but " + text + " is not on " + server
                            + "; make one task for each host.";
                }
            }
            return null;
        } catch (ForgeException e) {
            return e.getMessage() + ".";
        }
    }

    /** The warning for a task whose model could read the token that may write. */
    public static Optional<String> warning(SwarmTaskSpec spec, boolean sandboxes) {
        return spec.pullRequest() != null && spec.tools().contains(LlmSettings.SHELL) && sharesToken(spec)
                && (!sandboxes || Boolean.FALSE.equals(spec.sandbox()))
                        ? Optional.of(
                                "the model's shell has no sandbox, and its agent has the token that may write; put that token into a second Secret in pullRequest.secretRef")
                        : Optional.empty();
    }

    /** Whether agents get the token that may write. */
    public static boolean sharesToken(SwarmTaskSpec spec) {
        return Objects.equals(ForgeAccess.secret(spec), ForgeAccess.agentsSecret(spec));
    }

}
