package io.claudeflow.swarm.mesh.hivemind;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Checkpoint statistics of a task.
 *
 * @param resumeCount the number of attempts that resumed from a checkpoint
 * @param checkpoint  the number of the last checkpoint, counted over all attempts; null: none
 * @param takenAt     when it was taken, by the clock of the leader that logged it
 * @param lostWork    the total run time between the last checkpoint and the end of attempts without a result
 */
public record CheckpointInfo(int resumeCount, @Nullable Long checkpoint, @Nullable Instant takenAt, Duration lostWork) {
    public static final CheckpointInfo NOTHING = new CheckpointInfo(0, null, null, Duration.ZERO);
}
