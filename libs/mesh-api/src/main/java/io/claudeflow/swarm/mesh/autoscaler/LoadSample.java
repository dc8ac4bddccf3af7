package io.claudeflow.swarm.mesh.autoscaler;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One second of the steps that wait for an agent, or run on one that counts towards {@code spec.replicas}. Times are in seconds. In
 * {@code arrived}, {@code mean}, {@code queued}, {@code running} and {@code queues}, the steps that one agent runs at once count as one.
 *
 * @param mean the number of these steps, averaged over the second
 * @param pendingTasks tasks of which no step runs
 * @param open up to 1,000 of the queued and running steps, evenly chosen
 * @param ends the first 1,000 of the attempts that have ended
 * @param agentTypes those that tasks ask for (an empty one: any), with the most agents that one task needs: 1, or its voters
 * @param queues the steps that wait for a type of agent, by that type
 * @param providerLimited whether calls wait for a provider of language models, and no other work waits for an agent
 */
public record LoadSample(int arrived, double mean, int queued, int running, int pendingTasks, int ended, int failed,
        List<Timing> open, List<Timing> ends, Map<String, Integer> agentTypes, Map<String, Queue> queues,
        boolean providerLimited) {

    /**
     * @param age since it began to wait, at the end of the second
     * @param awaits the type of agent that it still waits for; null if it runs, or takes any type
     */
    public record Timing(double age, double waited, double ran, @Nullable String awaits) {}

    /** @param tasks the names of the first few */
    public record Queue(int steps, List<String> tasks) {}
}
