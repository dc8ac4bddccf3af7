package io.claudeflow.swarm.operator.mesh.delivery;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.Branches;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries.Outcome;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The delivery of a task with {@code spec.pullRequest.number}, which adds one commit to an open pull request and never replaces one. The methods
 * block, throw a ForgeException on failure, and can be repeated after a crash.
 */
record FurtherCommit(SwarmTask task, Forge forge, long number, String branch) {
    /** @param ref that of the task's input */
    Outcome check(@Nullable String ref) {
        var pull = pull();
        var obstacle = obstacle(pull);
        if (obstacle != null) {
            return obstacle;
        }
        var input = Objects.toString(ref, "");
        boolean followsBranch = input.equals(branch) || input.equals("refs/heads/" + branch);
        if (!followsBranch && !input.matches("[0-9a-f]{40}")) {
            throw ForgeException.refused("the work for " + pull.url()
                    + " has to begin with its last commit; set spec.inputs[0].git.ref to " + branch);
        }
        var tip = forge.branches().tip(branch).orElse("");
        return !tip.isEmpty() && (followsBranch || tip.equals(input)) ? new Outcome.Ready() : moved(tip);
    }

    /** @param description gives the swarm's part of the description for this task, with these warnings */
    Outcome deliver(Branches.Commit commit, Function<List<String>, String> description) {
        var pull = pull();
        var obstacle = obstacle(pull);
        if (obstacle != null) {
            // The operator may have crashed after its push, and a person may have merged the pull request since.
            return pull.fromFork() || pull.tip().isEmpty()
                    ? obstacle
                    : forge.branches()
                            .find(commit, pull.tip())
                            .map(id -> delivered(pull, id, List.of(), false))
                            .orElse(obstacle);
        }
        return switch (forge.branches().push(commit)) {
            case Branches.Pushed.Unchanged _ -> new Outcome.NoChanges();
            case Branches.Pushed.ChangedByPerson(var tip) -> moved(tip);
            case Branches.Pushed.Done(var id, var ofFiles, var hooks) -> {
                var ofCommit = Stream.concat(ofFiles.stream(), SkippedHooks.warnings(hooks, task).stream()).toList();
                var warnings = new ArrayList<>(ofCommit);
                warnings.addAll(describe(() -> description.apply(ofCommit)));
                var conflicts = Conflicts.find(task, forge, number, pull.base());
                warnings.addAll(conflicts.warnings());
                yield delivered(pull, id, warnings, conflicts.found());
            }
        };
    }

    /** Returns warnings. The description is read again, because a person may have edited it during the push. */
    private List<String> describe(Supplier<String> description) {
        var present = pull().description();
        try {
            if (Description.isIn(present) && !Description.isOf(task, present)) {
                forge.describe(number, Description.merged(task, present, description.get()));
            }
            return List.of();
        } catch (ForgeException e) {
            if (e.retryAfter().isPresent()) {
                throw e;
            }
            return List.of("the commit was pushed, but the description was not updated: " + e.getMessage());
        }
    }

    private Reviews.Pull pull() {
        return forge.reviews()
                .find(number)
                .orElseThrow(() -> ForgeException
                        .refused("the repository has no pull request " + number + "; correct spec.pullRequest.number"));
    }

    /** Returns the outcome that stops the delivery, or null if the pull request may get a commit. */
    private @Nullable Outcome obstacle(Reviews.Pull pull) {
        if (pull.state() != Forge.PullRequest.State.OPEN) {
            return new Outcome.Stopped(ConditionCatalog.PULL_REQUEST_CLOSED,
                    pull.state() == Forge.PullRequest.State.MERGED
                            ? pull.url() + " has been merged already; submit a new task for further changes"
                            : "a person has closed " + pull.url()
                                    + ", and it stays closed; reopen it, and retry the task");
        }
        if (pull.fromFork()) {
            return refused(pull.url() + " comes from a fork, and the swarm pushes only to the repository itself");
        }
        if (!pull.branch().equals(branch)) {
            return refused(pull.url() + " comes from the branch " + pull.branch() + ", and not from " + branch
                    + "; correct spec.pullRequest.branch or spec.pullRequest.number");
        }
        if (branch.equals(forge.defaultBranch())) {
            return refused(
                    pull.url() + " comes from the default branch " + branch + ", to which the swarm never pushes");
        }
        return Deliveries.isProtected(forge.reviews(), pull)
                ? refused(pull.url() + " comes from the protected branch " + branch
                        + ", and the swarm adds no commit to a protected branch")
                : null;
    }

    private Outcome moved(String tip) {
        return new Outcome.Stopped(ConditionCatalog.BRANCH_CHANGED, tip.isEmpty()
                ? "the branch " + branch + " was deleted, so nothing was pushed"
                : "the branch " + branch + " has moved on to the commit " + tip
                        + " meanwhile, so nothing was pushed; the work has to be done again on that commit");
    }

    private static Outcome refused(String message) {
        return new Outcome.Stopped(ConditionCatalog.DELIVERY_FAILED, message);
    }

    private Outcome delivered(Reviews.Pull pull, String commit, List<String> warnings, boolean conflicts) {
        return new Outcome.Delivered(pull.url(), number, pull.base(), commit, List.copyOf(warnings), conflicts);
    }
}
