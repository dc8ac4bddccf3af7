package io.claudeflow.swarm.kit.metrics;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The counts of a histogram.
 *
 * @param counts one for each of the family's buckets, and one for larger values
 * @param sum    of all observations, in the family's unit
 */
public record Distribution(List<Long> counts, double sum) {
    public Distribution {
        counts = List.copyOf(counts);
    }

    /** Returns the present counts. Must be fast; called on any thread. */
    @FunctionalInterface
    public interface Source {
        /** Null: there are none at the moment. */
        @Nullable
        Distribution get();
    }
}
