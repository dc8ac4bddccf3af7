package io.claudeflow.swarm.neural.sync;

import java.util.List;

/** The last rounds of synchronisation, in the hive-mind's ledger. Blocks. */
public interface RoundLog {
    /** The oldest first. */
    List<Round> read();

    /** Adds a round, or replaces the last one if it has the same number. Throws Conflict if a later one has begun. */
    void write(Round round);
}
