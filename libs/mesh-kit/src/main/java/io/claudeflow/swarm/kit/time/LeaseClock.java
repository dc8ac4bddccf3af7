package io.claudeflow.swarm.kit.time;

import io.claudeflow.swarm.kit.config.Settings;

/** The clock by which a pod decides that a lease of its own has ended. */
public enum LeaseClock {
    /** A pause counts, because the rest of the swarm may have run meanwhile and given the lease to another pod. */
    OWN_PROCESS,
    /** A pause does not count, because all pods of the swarm share this process and have paused together. */
    SHARED_PROCESS;

    /** The local kubelet sets it to true for pods that it runs in its own process. */
    public static final String VARIABLE = "SWARM_SHARED_PROCESS";

    public static LeaseClock from(Settings settings) {
        return settings.flag(VARIABLE, false) ? SHARED_PROCESS : OWN_PROCESS;
    }

    /** As with {@link System#nanoTime}, only differences have a meaning. */
    public long nanos() {
        return this == SHARED_PROCESS ? AwakeClock.SYSTEM.nanos() : System.nanoTime();
    }
}
