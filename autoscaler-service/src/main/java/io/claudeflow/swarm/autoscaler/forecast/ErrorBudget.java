package io.claudeflow.swarm.autoscaler.forecast;

import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import java.util.List;

/**
 * Chooses the quantile of the forecast that agents are ordered for. It rises while too many steps are late, and when agents start slowly.
 * Levels are counted in {@link Quantiles#nines}. The constants were chosen with benchmarks/autoscaling, on a seed that is not reported.
 */
public final class ErrorBudget {
    /** A step is late if it waits for more seconds than this. */
    public static final double LATE = 2;
    /** The share of late steps to aim at. It is a little below the 1 % that is promised. */
    private static final double ALLOWED = 0.009;
    /** The weight of a step falls to 1/e in this many seconds. At a few steps a second, that is enough to measure a share of 1 %. */
    private static final int MEMORY = 6_400;
    /** The level of a swarm that is on budget, and whose agents start in {@link StartupDelay#ASSUMED} seconds. */
    private static final double USUAL = 1.7;
    /** The rise of the level when agents start e times as slowly, because each mistake then lasts longer. */
    private static final double PER_SLOWNESS = 0.4;
    /** The rise of the level when twice the allowed share is late. */
    private static final double PER_EXCESS = 0.6;
    /** The level stays between 80 % and 99.99 %. */
    private static final double LOWEST = 0.7;
    private static final double HIGHEST = 4;

    private Counts counts = new Counts(0, 0, 0);

    /** Sums in which older seconds count less. */
    public record Counts(double steps, double late, double seconds) {}

    void observe(List<LoadSample.Timing> ends) {
        double decay = 1 - 1.0 / MEMORY;
        counts = new Counts(counts.steps() * decay + ends.size(),
                counts.late() * decay + ends.stream().filter(step -> step.waited() > LATE).count(),
                counts.seconds() * decay + 1);
    }

    double nines(int startupDelay) {
        // The time before the first sample counts as on budget.
        double excess = counts.steps() < 1
                ? 0
                : (counts.late() / counts.steps() / ALLOWED - 1) * counts.seconds() / MEMORY;
        return Math.clamp(
                USUAL + PER_SLOWNESS * Math.log((double) startupDelay / StartupDelay.ASSUMED) + PER_EXCESS * excess,
                LOWEST, HIGHEST);
    }

    Counts counts() {
        return counts;
    }

    void restore(Counts saved) {
        counts = saved;
    }
}
