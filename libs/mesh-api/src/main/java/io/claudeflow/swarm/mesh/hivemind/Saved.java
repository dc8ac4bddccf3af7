package io.claudeflow.swarm.mesh.hivemind;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Checkpoint statistics of a task.
 *
 * @deprecated use {@link CheckpointInfo}, which has the same components and the same JSON
 */
@Deprecated
public record Saved(int resumeCount, @Nullable Long checkpoint, @Nullable Instant takenAt, Duration lostWork) {
    public static final Saved NOTHING = of(CheckpointInfo.NOTHING);

    /** Converts what {@link TaskState#saved()} returns. */
    public static Saved of(CheckpointInfo info) {
        return new Saved(info.resumeCount(), info.checkpoint(), info.takenAt(), info.lostWork());
    }

    CheckpointInfo info() {
        return new CheckpointInfo(resumeCount, checkpoint, takenAt, lostWork);
    }
}
