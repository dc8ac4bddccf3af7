package io.claudeflow.swarm.voting;

/**
 * An agent that may vote; chosen when the decision opens.
 *
 * @param weight in millionths
 * @param queen  whether it was queen then
 * @param lost   whether it is lost at present
 */
public record Voter(String agentUid, String name, long weight, boolean queen, boolean lost) {
    /** The weight of every ballot if all are equal. */
    public static final long ONE = 1_000_000;

    public Voter lost(boolean now) {
        return new Voter(agentUid, name, weight, queen, now);
    }
}
