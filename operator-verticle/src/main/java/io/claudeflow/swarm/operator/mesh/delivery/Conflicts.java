package io.claudeflow.swarm.operator.mesh.delivery;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import java.time.Duration;
import java.util.List;

/**
 * What a delivery has found out about conflicts between its pull request and the base.
 *
 * @param found whether the warnings name a conflict
 */
public record Conflicts(boolean found, List<String> warnings) {
    static final Conflicts NONE = new Conflicts(false, List.of());
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final int MAX_PAUSES = 6;

    /** Whether a warning in the task's status says that its pull request conflicts with the base. */
    public static boolean areNamedIn(SwarmTask task) {
        // Releases up to 0.5.0 have stored the warning without its code.
        return task.getStatus().codes().contains(TaskCodes.PULL_REQUEST_CONFLICTS)
                || task.getStatus().warnings().stream().anyMatch(one -> one.contains("conflicts with its base"));
    }

    /** Blocks for up to 16 s, and never fails the delivery. A conflict that the task's status has named before its work is not named again. */
    static Conflicts find(SwarmTask task, Forge forge, long pullRequest, String base) {
        if (areNamedIn(task)) {
            return NONE;
        }
        var unknown = "it is not known whether the pull request can be merged into " + base + ", because ";
        try {
            return switch (await(forge.reviews(), pullRequest)) {
                case NO -> NONE;
                case YES ->
                    new Conflicts(true, List.of("the pull request conflicts with its base " + base + "; merge " + base
                            + " into its branch by hand, because the swarm does not resolve conflicts"));
                case NOT_YET_KNOWN -> new Conflicts(false, List.of(unknown + "the server is still checking that"));
            };
        } catch (ForgeException e) {
            return new Conflicts(false, List.of(unknown + e.getMessage()));
        }
    }

    private static Reviews.Conflict await(Reviews reviews, long pullRequest) {
        var conflict = reviews.conflict(pullRequest);
        try {
            for (int pauses = 0; conflict == Reviews.Conflict.NOT_YET_KNOWN && pauses < MAX_PAUSES; pauses++) {
                Thread.sleep(FIRST_PAUSE.multipliedBy(1L << pauses));
                conflict = reviews.conflict(pullRequest);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return conflict;
    }
}
