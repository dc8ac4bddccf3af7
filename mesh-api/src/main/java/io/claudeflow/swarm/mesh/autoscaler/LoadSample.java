package io.claudeflow.swarm.mesh.autoscaler;

import java.util.List;
import java.util.Map;

/**
 * One second of the steps that wait for an agent, or run on one that counts towards {@code spec.replicas}. Times are in seconds.
 *
 * @param mean the number of these steps, averaged over the second
 * @param pendingTasks tasks of which no step runs
 * @param open up to 1,000 of the queued and running steps, evenly chosen
 * @param ends the first 1,000 of the attempts that have ended
 * @param agentTypes those that tasks ask for (an empty one: any), with the most agents that one task needs: 1, or its voters
 */
public record LoadSample(int arrived, double mean, int queued, int running, int pendingTasks, int ended, int failed,
        List<Timing> open, List<Timing> ends, Map<String, Integer> agentTypes) {
    /** @param age since it began to wait, at the end of the second */
    public record Timing(double age, double waited, double ran) {}
}
