package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Sends the agent's frames in their order. While further items wait at the agent, starts and successes are collected for a moment, so that the ledger
 * writes them in one entry. Used on one Vert.x context.
 */
final class HeldReports implements Consumer<AgentFrame> {
    private static final long MAX_DELAY_MILLIS = 50;

    private final Vertx vertx;
    private final IntSupplier waitingItems;
    private final Consumer<AgentFrame> out;
    private final List<AgentFrame> held = new ArrayList<>();
    private int results;
    private long timer = -1;

    HeldReports(Vertx vertx, IntSupplier waitingItems, Consumer<AgentFrame> out) {
        this.vertx = vertx;
        this.waitingItems = waitingItems;
        this.out = out;
    }

    /** The results go out when half of the items are done, so that the next ones arrive while the other half runs. */
    @Override
    public void accept(AgentFrame frame) {
        boolean success = frame.getResult().getOutcome() == Outcome.SUCCEEDED;
        held.add(frame);
        results += success ? 1 : 0;
        if (!success && !frame.hasAccept() || results >= waitingItems.getAsInt()) {
            send();
        } else if (timer < 0) {
            timer = vertx.setTimer(MAX_DELAY_MILLIS, _ -> send());
        }
    }

    private void send() {
        vertx.cancelTimer(timer);
        timer = -1;
        results = 0;
        held.forEach(out);
        held.clear();
    }
}
