package io.claudeflow.swarm.kit.capacity;

import io.claudeflow.swarm.kit.config.Settings;

/**
 * The heap that a pod may plan with.
 *
 * @param shared whether other pods run in the same JVM, so that the heap can fill up although this pod keeps to its limits
 */
public record PodHeap(long bytes, boolean shared) {
    /** The pod's share of the JVM's heap in percent, set by a kubelet that runs several pods in one JVM. */
    public static final String VARIABLE = "SWARM_HEAP_PERCENT";

    public static PodHeap from(Settings settings) {
        int percent = settings.number(VARIABLE, 100, 1, 100);
        return new PodHeap(Runtime.getRuntime().maxMemory() / 100 * percent, percent < 100);
    }

    /** What a user does for a larger heap, as part of a sentence; {@code component} is a key of {@code spec.componentPods}. */
    public String howToEnlarge(String component) {
        return shared
                ? LiveHeap.howToEnlargeLocally()
                : "raise spec.componentPods." + component + ".resources.limits.memory";
    }
}
