package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.localswarm.board.Board;
import java.time.Duration;
import java.util.List;

/** Shows the results of starting a local swarm. Messages and warnings go to the caller's listener instead. */
public interface StartupView {
    /** Reports that an object of the user's files was created or changed. */
    void applied(String sentence);

    /**
     * Is called about ten times a second while the start waits for the swarm.
     *
     * @param changed whether the board has changed since the last call
     */
    void progress(Board board, Duration elapsed, boolean changed);

    /** Reports that all awaited SwarmClusters are ready. Without any cluster, the operator is ready. */
    void ready(Duration waited, int clusters, long agents);

    /** Reports that the time limit is over, with what the start was still waiting for. The swarm keeps running. */
    void notReady(Duration waited, List<String> awaited);

    /**
     * Tells the user how to use the swarm.
     *
     * @param howToStop a sentence about ending the swarm
     */
    void nextSteps(boolean hasClusters, String howToStop);

    /** Reports that a signal has stopped the swarm in this process. A shutdown hook calls this. */
    void stopped(Duration took);
}
