package io.claudeflow.swarm.operator.mesh.ledger;

/**
 * Open once the ledger has the token keys and the complete list of agents; commands about single agents and tasks wait for it. Any thread.
 */
public final class InitialSyncGate {
    private volatile boolean open;

    public boolean open() {
        return open;
    }

    void set(boolean now) {
        open = now;
    }
}
