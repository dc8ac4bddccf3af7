package io.claudeflow.swarm.neural.sync;

import io.claudeflow.swarm.neural.model.Comparison;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to learn a better version of a model from the samples of all replicas.
 *
 * @param contributors ordinals of the replicas whose samples count
 * @param refused why those of others do not
 * @param comparison over the held-out samples of all contributors; null: it did not get that far
 * @param version the one that serves afterwards
 */
public record Round(long number, String model, State state, List<Integer> contributors, Map<Integer, Refusal> refused,
        @Nullable Comparison comparison, int version, String sha256) {
    public enum State {
        /** Under way, or cut off by a restart of the primary. */
        OPEN,
        PROMOTED,
        REJECTED,
        FAILED
    }

    public enum Refusal {
        /** No answer by the deadline. */
        LATE,
        /** It was computed for a version that no longer serves. */
        STALE,
        /** Not finite, of the wrong size, or not computed at all. */
        INVALID,
        /** From another SwarmCluster, or for another model. */
        FOREIGN
    }
}
