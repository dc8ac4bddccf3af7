package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.api.v1alpha1.task.PullRequestStatus;
import io.claudeflow.swarm.operator.mesh.memory.UploadUse;
import io.claudeflow.swarm.operator.shared.adapter.kube.TaskOutlines;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Tells whether a job has the only copy of a patch or a table that its user has paid for. */
final class ResultCollection {
    private ResultCollection() {}

    /** The time since which the deletion of a task that has ended would lose no such result. Empty: the result still waits for its user. */
    static Optional<Instant> safeSince(SwarmTask task, Instant ended) {
        // A collection before the end was that of an earlier run.
        return hasResult(task) ? collected(task).filter(time -> !time.isBefore(ended)) : Optional.of(ended);
    }

    /** The items of a table are in the ledger, whereas a patch is in the memory. */
    static boolean hasUncollectedTable(SwarmTask task) {
        var finished = task.getStatus().finishedAt();
        return UploadUse.job(task).filter(JobLabel.EXTRACT::equals).isPresent()
                && (finished == null || safeSince(task, Instant.parse(finished)).isEmpty());
    }

    private static boolean hasResult(SwarmTask task) {
        var status = task.getStatus();
        var pullRequest = status.pullRequest();
        return switch (UploadUse.job(task).orElse("")) {
            case JobLabel.EXTRACT -> TaskOutlines.hasSubtaskStatus(task);
            case JobLabel.FIX -> (pullRequest == null || pullRequest.state() != PullRequestStatus.State.DELIVERED)
                    && status.data().stream().anyMatch(data -> "changes".equals(data.kind()));
            default -> false;
        };
    }

    private static Optional<Instant> collected(SwarmTask task) {
        try {
            return Optional.ofNullable(task.getMetadata().getAnnotations())
                    .map(annotations -> annotations.get(JobLabel.COLLECTED))
                    .map(Instant::parse);
        } catch (DateTimeParseException notATime) {
            return Optional.empty();
        }
    }
}
