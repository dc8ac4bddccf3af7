package io.claudeflow.swarm.agent.session;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.function.IntSupplier;

/**
 * Collects the items whose scripts have succeeded while further items wait at the agent. Their logs then reach the memory in one request, and their
 * results the ledger in one entry. Used on one Vert.x context.
 */
final class FinishedItems {
    private static final long MAX_DELAY_MILLIS = 50;

    private final Vertx vertx;
    private final IntSupplier waitingItems;
    private Promise<Void> batch = Promise.promise();
    private int size;
    private long timer = -1;

    FinishedItems(Vertx vertx, IntSupplier waitingItems) {
        this.vertx = vertx;
        this.waitingItems = waitingItems;
    }

    /** Completes when half of the items are done, so that the next ones arrive while the other half runs, or else after a moment. */
    Future<Void> add() {
        var released = batch.future();
        if (++size >= waitingItems.getAsInt()) {
            release();
        } else if (size == 1) {
            timer = vertx.setTimer(MAX_DELAY_MILLIS, _ -> release());
        }
        return released;
    }

    private void release() {
        vertx.cancelTimer(timer);
        var full = batch;
        batch = Promise.promise();
        size = 0;
        full.complete();
    }
}
