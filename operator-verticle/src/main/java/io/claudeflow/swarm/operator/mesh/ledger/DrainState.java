package io.claudeflow.swarm.operator.mesh.ledger;

import java.util.concurrent.atomic.AtomicBoolean;

/** Whether draining the swarm is over: everything was handed back, or the time is up and the rest is given up. Any thread. */
public final class DrainState {
    private final AtomicBoolean over = new AtomicBoolean();
    private final LedgerEventRouter.Listener listener;

    public DrainState(LedgerEventRouter.Listener listener) {
        this.listener = listener;
    }

    public boolean over() {
        return over.get();
    }

    /** Ends the drain: tasks and agents are released from now on. */
    public void end() {
        if (over.compareAndSet(false, true)) {
            listener.heard(LedgerEventRouter.DRAIN_OVER);
        }
    }
}
