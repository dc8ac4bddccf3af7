package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.operator.mesh.schedule.Schedules;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Removes the Jobs of a SwarmTask that has ended, and the SwarmTask itself after {@code ttlSecondsAfterFinished}. One with the {@link JobLabel}
 * stays until its result has been collected, and while its pull request is open. Blocks.
 */
final class TaskExpiry {
    /** How long a scheduled run waits for its template to record it, before it is looked at again. */
    private static final Duration RECORDING = Duration.ofSeconds(1);
    private static final Duration PULL_REQUEST_INTERVAL = Duration.ofHours(6);
    /** The annotation of a collected result changes no generation, so it may cause no reconciliation. */
    private static final Duration COLLECTION_INTERVAL = Duration.ofDays(1);

    private final SwarmTaskParts parts;
    private final Schedules schedules;
    /** When the server is next asked about the pull request of a task, by the task's UID. */
    private final Map<String, Instant> nextQuestions = new ConcurrentHashMap<>();

    TaskExpiry(SwarmTaskParts parts, Schedules schedules) {
        this.parts = parts;
        this.schedules = schedules;
    }

    /** The task was deleted. */
    void forget(String uid) {
        nextQuestions.remove(uid);
    }

    /** Returns when to call it again, if anything is left to remove. */
    Optional<Duration> removeWhatIsDue(SwarmTask task, KubernetesClient client) {
        var finished = task.getStatus().finishedAt();
        if (finished == null) {
            return Optional.empty();
        }
        var ended = Instant.parse(finished);
        var now = parts.clock().instant();
        var again = parts.jobs().tidy(task, ended, now, client);
        var seconds = task.getSpec().ttlSecondsAfterFinished();
        // That of a schedule is meant for its runs.
        if (seconds == null || task.getSpec().schedule() != null) {
            return again;
        }
        var start = seconds == JobLabel.LIFETIME.toSeconds()
                ? ResultCollection.safeSince(task, ended)
                : Optional.of(ended);
        if (start.isEmpty()) {
            return again.or(() -> Optional.of(COLLECTION_INTERVAL));
        }
        var left = Duration.between(now,
                start.get()
                        .plusSeconds(task.getSpec().repositories() == null
                                ? seconds
                                : Math.max(seconds, Schedules.TIME_TO_READ.toSeconds())));
        if (left.isPositive()) {
            return Optional.of(again.filter(wait -> wait.compareTo(left) < 0).orElse(left.plusMillis(1)));
        }
        if (!schedules.recorded(task)) {
            return Optional.of(RECORDING);
        }
        var next = nextQuestions.getOrDefault(task.ledgerUid(), now);
        if (!next.isAfter(now) && awaitsPullRequest(task)) {
            next = now.plus(PULL_REQUEST_INTERVAL);
            nextQuestions.put(task.ledgerUid(), next);
        }
        if (next.isAfter(now)) {
            return Optional.of(Duration.between(now, next).plusMillis(1));
        }
        client.resource(task).delete();
        return Optional.empty();
    }

    /** A pull request whose server does not answer may be open. */
    private boolean awaitsPullRequest(SwarmTask task) {
        var labels = task.getMetadata().getLabels();
        try {
            return labels != null && labels.containsKey(JobLabel.NAME) && parts.deliveries().isOpen(task);
        } catch (ForgeException e) {
            parts.eventRecorder()
                    .warning(task, "PullRequestUnknown",
                            "it stays although it has expired, because its pull request may be open: "
                                    + e.getMessage() + "; to remove it: swarm task delete "
                                    + task.getMetadata().getName());
            return true;
        }
    }
}
