package io.claudeflow.swarm.operator.mesh.template;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.PullRequestStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.operator.mesh.delivery.Conflicts;
import io.claudeflow.swarm.operator.mesh.delivery.Description;
import io.claudeflow.swarm.operator.mesh.delivery.Markdown;
import io.claudeflow.swarm.operator.mesh.feedback.FeedbackWarning;
import java.util.Objects;

/** The text of the swarm's comment on one round of work on a pull request. Pure. */
final class ReviewComment {
    static final String RETRY_HINT = "To try again, set the label.";

    private ReviewComment() {}

    /** @param conflict what the server says now */
    static String about(SwarmTask run, Reviews.Conflict conflict) {
        var text = progress(run);
        // The verdict on a commit has the warnings of its task.
        boolean isNamed = hasCommit(run)
                && Conflicts.areNamedIn(run);
        boolean conflicts = conflict == Reviews.Conflict.YES || conflict == Reviews.Conflict.NOT_YET_KNOWN
                && FeedbackWarning.of(run).contains(FeedbackWarning.CONFLICT);
        return conflicts && !isNamed
                ? text + "\n\n**Warning:** " + FeedbackWarning.CONFLICT.text() + "."
                : text;
    }

    private static boolean hasCommit(SwarmTask run) {
        return Runs.phase(run) == Phase.COMPLETED && Runs.hasState(run, PullRequestStatus.State.DELIVERED);
    }

    private static String progress(SwarmTask run) {
        var name = "the SwarmTask `" + run.getMetadata().getName() + "`";
        var status = run.getStatus();
        return switch (Runs.phase(run)) {
            case PENDING, RUNNING, SUSPENDED -> "The swarm is working on a further commit, in " + name
                    + ". If you push to the branch meanwhile, it adds none.";
            case CANCELLED -> "The swarm has added no commit, because " + name
                    + " was cancelled. Removing the label or closing the pull request does that too. " + RETRY_HINT;
            case FAILED -> "The swarm has added no commit, because " + name + " has failed:\n\n"
                    + Markdown.block(Objects.toString(status.message(), "")) + "\n\n" + RETRY_HINT;
            case COMPLETED -> hasCommit(run)
                    ? "The swarm has added the commit " + Objects.requireNonNull(status.pullRequest()).commit()
                            + ", in " + name + ".\n\n"
                            + Description.verdict(run)
                    : "The swarm has added no commit, because " + name + " has changed no file:\n\n"
                            + Markdown.block(Objects.toString(status.result(), "")) + "\n\n" + RETRY_HINT;
        };
    }
}
