package io.claudeflow.swarm.autoscaler.simulation;

import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;

/** The last 200,000 steps that have ended. Any thread. */
public final class TraceRecorder {
    private static final int KEPT = 200_000;

    private final Deque<Trace.Arrival> steps = new ArrayDeque<>();

    public synchronized void observe(double now, LoadSample sample) {
        sample.ends().forEach(step -> steps.add(new Trace.Arrival(now - step.age(), step.ran())));
        while (steps.size() > KEPT) {
            steps.remove();
        }
    }

    public synchronized String csv() {
        var csv = new StringBuilder(Trace.HEADER + "\n");
        steps.forEach(step -> csv.append(millis(step.time())).append(',').append(millis(step.duration())).append('\n'));
        return csv.toString();
    }

    private static BigDecimal millis(double seconds) {
        return BigDecimal.valueOf(Math.round(seconds * 1e3), 3);
    }
}
