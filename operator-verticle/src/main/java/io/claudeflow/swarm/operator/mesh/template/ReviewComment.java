package io.claudeflow.swarm.operator.mesh.template;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.PullRequestStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.operator.mesh.delivery.Conflicts;
import io.claudeflow.swarm.operator.mesh.delivery.Description;
import io.claudeflow.swarm.operator.mesh.delivery.Markdown;
import io.claudeflow.swarm.operator.mesh.feedback.FeedbackWarning;
import io.claudeflow.swarm.operator.mesh.feedback.LogQuotes;
import io.claudeflow.swarm.operator.shared.adapter.kube.TaskOutlines;
import java.util.Objects;
import java.util.stream.Collectors;

/** The text of the swarm's comment on one round of work on a pull request. Pure. */
final class ReviewComment {
    static final String RETRY_HINT = "To try again, set the label.";

    private ReviewComment() {}

    /** @param conflict what the server says now */
    static String about(SwarmTask run, Reviews.Conflict conflict) {
        // The verdict on a commit has the warnings of its task.
        var text = progress(run) + FeedbackWarning.of(run)
                .stream()
                .filter(warning -> warning.isOfAnUnreadLog() && !hasCommit(run))
                .map(warning -> "\n\n**Warning:** " + warning.text() + ".")
                .collect(Collectors.joining());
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

    /** A task that has just been deleted is an outline, which lacks the logs that its message could quote. */
    private static String failure(SwarmTask run) {
        return TaskOutlines.isOutline(run)
                ? "The task was deleted."
                : new LogQuotes(run).removedFrom(Objects.toString(run.getStatus().message(), ""));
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
                    + Markdown.block(failure(run)) + "\n\n" + RETRY_HINT;
            case COMPLETED -> hasCommit(run)
                    ? "The swarm has added the commit " + Objects.requireNonNull(status.pullRequest()).commit()
                            + ", in " + name + ".\n\n"
                            + Description.verdict(run)
                    : "The swarm has added no commit, because " + name + " has changed no file:\n\n"
                            + Markdown.block(new LogQuotes(run).result()) + "\n\n" + RETRY_HINT;
        };
    }
}
