package io.claudeflow.swarm.hivemind.ledger.step;

import io.claudeflow.swarm.mesh.hivemind.DataPiece;

/**
 * A candidate's patch that has failed the check with fewer findings than the baseline. A further round resets the steps of the candidate and of its
 * check, so the ledger keeps this record of the best round, and the shared memory keeps the archive that the record names.
 *
 * @param checkAttempt the attempt of the check that has run with these changes
 * @param checkResult how that attempt has ended, with its last lines
 * @param doubt why {@code findings} may be too low, in words that continue "because"; empty: the count is believed
 */
public record BestRound(DataPiece changes, int checkAttempt, String checkResult, int findings, String doubt) {
    /** The same round without its doubt. */
    public BestRound believed() {
        return new BestRound(changes, checkAttempt, checkResult, findings, "");
    }

    /** About how many bytes its texts take. */
    public long size() {
        return (long) checkResult.length() + doubt.length();
    }
}
