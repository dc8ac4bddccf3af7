package io.claudeflow.swarm.hivemind.scheduler;

/**
 * How long a waiting step may have to wait for the connected agents.
 *
 * @param matching agents that match it
 * @param busy     those of them without a free place
 * @param position in the queue for these agents, from 1, at most {@value #LAST}: counting further would take too long
 */
public record WaitReport(int matching, int busy, int position) {
    /** Stands for this position and all later ones. */
    public static final int LAST = 1_000;
}
