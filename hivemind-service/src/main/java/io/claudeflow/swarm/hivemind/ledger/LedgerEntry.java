package io.claudeflow.swarm.hivemind.ledger;

import java.util.List;

/**
 * One entry of the log.
 *
 * @param featureLevel the level that a reader must support; no rule depends on it
 * @param epoch        of the ledger; an entry of another epoch changes nothing
 * @param time         logged milliseconds: the last entry's plus what passed on the leader's monotonic clock; decides deadlines
 * @param wallMillis   the leader's wall clock; shown to people, decides nothing
 * @param salt         the leader's random number, from which every jitter in this entry is derived
 * @param commands     in order
 */
public record LedgerEntry(int featureLevel, long epoch, long time, long wallMillis, long salt,
        List<LedgerCommand> commands) {
    /**
     * The level that this release writes, and the highest one that it reads. Raise it only if an older release would misread what this one
     * stores, so that the older release refuses the data.
     */
    public static final int FEATURE_LEVEL = 13;

    public LedgerEntry {
        commands = List.copyOf(commands);
    }
}
