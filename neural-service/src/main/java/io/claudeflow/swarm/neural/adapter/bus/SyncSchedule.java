package io.claudeflow.swarm.neural.adapter.bus;

import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.neural.sync.Aggregator;
import io.vertx.core.Future;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the primary does in each {@code syncInterval}. A part that fails is repeated in the next one. */
public final class SyncSchedule {
    private static final Logger LOG = LoggerFactory.getLogger(SyncSchedule.class);

    private final Aggregator aggregator;
    private final SchedulerCosts costs;
    private final WorkerPool workers;
    private final Duration interval;
    private Future<Void> running = Future.succeededFuture();

    public SyncSchedule(Aggregator aggregator, SchedulerCosts costs, WorkerPool workers, Duration interval) {
        this.aggregator = aggregator;
        this.costs = costs;
        this.workers = workers;
        this.interval = interval;
    }

    /** Does nothing while the work of an earlier interval goes on. */
    public void tick() {
        if (running.isComplete()) {
            running = workers.run(() -> {
                attempt("durations", costs::collect);
                attempt("samples", () -> aggregator.due()
                        .forEach((model, revisions) -> attempt(model, () -> aggregator.run(model, revisions))));
                attempt("costs", () -> costs.publish(interval.multipliedBy(3)));
            });
        }
    }

    private static void attempt(String part, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            LOG.atWarn()
                    .addKeyValue("part", part)
                    .addKeyValue("cause", e.toString())
                    .log("not synchronised in this interval");
        }
    }
}
