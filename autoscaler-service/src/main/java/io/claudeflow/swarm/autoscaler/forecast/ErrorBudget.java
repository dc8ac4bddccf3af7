package io.claudeflow.swarm.autoscaler.forecast;

import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import java.util.List;

/** Chooses the quantile to order agents for: a higher one while too many steps wait more than 2 s, and when agents start slowly. */
final class ErrorBudget {
    private static final double LATE = 2;
    private static final double ALLOWED = 0.009;
    private static final int MEMORY = 6_400;
    private static final int QUICK_START = 10;

    private double steps;
    private double late;
    private double seconds;

    void observe(List<LoadSample.Timing> ends) {
        double decay = 1 - 1.0 / MEMORY;
        steps = steps * decay + ends.size();
        late = late * decay + ends.stream().filter(step -> step.waited() > LATE).count();
        seconds = seconds * decay + 1;
    }

    /** The level, in {@link Quantiles#nines}. */
    double nines(int startupDelay) {
        // The time before the first sample counts as on budget.
        double excess = steps < 1 ? 0 : (late / steps / ALLOWED - 1) * seconds / MEMORY;
        double slowness = 0.55 * Math.log(startupDelay / 20.0) / Math.log(3);
        return startupDelay <= QUICK_START
                ? Math.clamp(2.05 + slowness + 0.6 * excess, 0.8, 3)
                : Math.clamp(2.95 + slowness + 0.3 * excess, 1.25, 4);
    }
}
