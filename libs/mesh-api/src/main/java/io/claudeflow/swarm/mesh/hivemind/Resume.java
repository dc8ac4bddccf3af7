package io.claudeflow.swarm.mesh.hivemind;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether and how a later attempt resumes from a checkpoint.
 *
 * @param enabled  false: every attempt starts from the beginning, and checkpoints are informational
 * @param interval how often the agent takes a checkpoint of {@code paths} by itself; null: only the script takes checkpoints
 * @param paths    absolute paths whose files are copied at each checkpoint, next to the originals, and restored before an attempt
 */
public record Resume(boolean enabled, @Nullable Duration interval, List<String> paths) {
    /** Every attempt starts from the beginning. */
    public static final Resume NEVER = new Resume(false, null, List.of());
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    public Resume {
        paths = List.copyOf(paths);
    }

    /**
     * How a submitted task resumes.
     *
     * @param interval null: every 5 s
     * @param path     null: only the script takes checkpoints, and the interval does not apply
     */
    public static Resume of(boolean enabled, @Nullable Duration interval, @Nullable String path) {
        if (path == null) {
            return enabled ? new Resume(true, null, List.of()) : NEVER;
        }
        return new Resume(enabled, interval == null ? INTERVAL : interval, List.of(path));
    }
}
