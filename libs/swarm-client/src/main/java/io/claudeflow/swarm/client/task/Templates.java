package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import org.jspecify.annotations.Nullable;

/** Recognizes SwarmTasks with {@code spec.repositories}. They do no work themselves, so the ledger does not have them. Pure. */
public final class Templates {
    private Templates() {}

    public static boolean hasRepositories(@Nullable KubeObject task) {
        return task != null && task.json().path("spec").has("repositories");
    }

    public static boolean watchesIssues(KubeObject task) {
        return !task.text("spec.repositories.issueLabel").isEmpty();
    }

    /** Throws Invalid for such a template, with advice on which task to name instead. */
    public static void refuse(@Nullable KubeObject task) {
        if (task != null && hasRepositories(task)) {
            throw new SwarmException(ErrorCode.INVALID,
                    task.name() + " only creates a task for each " + (watchesIssues(task) ? "issue" : "repository")
                            + "; name one of those, see: swarm task items " + task.name());
        }
    }

    /** Throws Invalid for such a template with a schedule, because that does not end by itself. */
    public static void refuseEndless(KubeObject task) {
        if (!hasRepositories(task) || !task.json().path("spec").has("schedule") || TaskEnd.of(task).isPresent()) {
            return;
        }
        var round = task.text("status.schedule.lastRun");
        throw new SwarmException(ErrorCode.INVALID, task.name() + (watchesIssues(task)
                ? " watches issues, and does not end; name the task of an issue, see: swarm task items " + task.name()
                : " is a schedule, and does not end; name one of its runs, "
                        + (round.isEmpty() ? "see: swarm task list" : "such as " + round)));
    }
}
