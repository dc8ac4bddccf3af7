package io.claudeflow.swarm.memory.access;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.mesh.token.Caller;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the requests per second of each agent, so that no agent blocks the memory for others. Unused requests of one second can be made
 * later. Any thread.
 */
public final class RequestRates {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    /** Beyond this number of agents, those without requests in the last second are removed. */
    private static final int REMEMBERED = 10_000;

    private final int perSecond;
    private final LongSupplier nanos;
    /** The time until which each agent has used up its requests. */
    private final Map<String, Long> used = new HashMap<>();

    /**
     * @param perSecond the limit of each agent; 0: no limit
     * @param nanos     a monotonic clock
     */
    public RequestRates(int perSecond, LongSupplier nanos) {
        this.perSecond = perSecond;
        this.nanos = nanos;
    }

    /** Counts a request. Throws TooManyRequests when the agent has exceeded its rate. */
    public void take(Caller caller) {
        if (perSecond > 0 && caller instanceof Caller.Agent agent) {
            count(agent);
        }
    }

    private synchronized void count(Caller.Agent agent) {
        long now = nanos.getAsLong();
        long until = Math.max(0, used.getOrDefault(agent.name(), now) - now);
        if (until > SECOND) {
            throw new SwarmException(MemoryCodes.TOO_MANY_REQUESTS, "agent " + agent.name() + " asks more than "
                    + perSecond + " times a second, which is spec.memory.agentRate of the SwarmCluster");
        }
        used.put(agent.name(), now + until + SECOND / perSecond);
        if (used.size() > REMEMBERED) {
            used.values().removeIf(free -> free - now < 0);
        }
    }
}
