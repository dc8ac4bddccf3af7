package io.claudeflow.swarm.neural.sync;

/** Counts what happens in rounds of synchronisation. Does not block. */
public interface SyncMetrics {
    void ended(Round round, long nanos);

    void refused(Round.Refusal why);
}
