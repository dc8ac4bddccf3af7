package io.claudeflow.swarm.memory.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.store.ChangeFeed;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.time.InstantSource;
import java.util.function.Supplier;

/** All watching clients; limits their number. Used on the memory's event loop. */
final class Watches {
    private static final int MAX_WATCHES = 1_000;
    /** Shorter than the idle timeout of connections. */
    private static final long BEAT_MS = 15_000;

    private final Vertx vertx;
    private final StoreContext store;
    private final Memory memory;
    private final ChangeFeed feed;
    private final RequestMetrics meters;
    private final InstantSource clock;
    private int watching;

    Watches(Vertx vertx, StoreContext store, Memory memory, ChangeFeed feed, RequestMetrics meters,
            InstantSource clock) {
        this.vertx = vertx;
        this.store = store;
        this.memory = memory;
        this.feed = feed;
        this.meters = meters;
        this.clock = clock;
    }

    /** @param again authenticates the same token again: it may have expired, or the agent may be gone */
    Future<Void> watch(HttpServerRequest request, Future<?> disconnected, Caller caller, String namespace,
            Supplier<Caller> again) {
        if (watching >= MAX_WATCHES) {
            throw new SwarmException(ErrorCode.EXHAUSTED, watching + " watch already: ask again later");
        }
        watching++;
        var watch = new Watch(request, caller, namespace, store, memory, feed, meters, clock);
        // A gateway that stops waits for its requests. The client resumes at another one.
        request.connection().shutdownHandler(_ -> store.run(watch::end));
        long timer = vertx.setPeriodic(BEAT_MS, _ -> beat(watch, again));
        return watch.start(disconnected).onComplete(_ -> {
            vertx.cancelTimer(timer);
            watching--;
        });
    }

    private static void beat(Watch watch, Supplier<Caller> again) {
        try {
            var _ = again.get();
            watch.beat();
        } catch (SwarmException e) {
            watch.end();
        }
    }
}
