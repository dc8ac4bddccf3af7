package io.claudeflow.swarm.memory.access;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.mesh.token.Caller;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the bytes that each agent may store, so that no agent fills the memory. Writes through this gateway count at once. Writes through
 * other gateways, expired entries, and some writes during a survey of all entries are counted by the next survey. Used on one Vert.x
 * context.
 */
public final class Quotas {
    private final long perAgent;
    /** The stored bytes by owner. */
    private Map<String, Long> kept = new HashMap<>();

    /** @param perAgent in bytes; 0: no limit */
    public Quotas(long perAgent) {
        this.perAgent = perAgent;
    }

    /** Whether there is a limit. */
    public boolean wanted() {
        return perAgent > 0;
    }

    /**
     * Checks a write. Throws QuotaExceeded when it would exceed an agent's quota.
     *
     * @param owner the present or future owner of the entry
     * @param more  the additional bytes, compared to the present entry
     */
    public void require(Caller caller, String owner, long more) {
        if (!wanted() || more <= 0 || !(caller instanceof Caller.Agent)) {
            return;
        }
        long present = kept.getOrDefault(owner, 0L);
        if (present + more > perAgent) {
            throw new SwarmException(MemoryCodes.QUOTA_EXCEEDED,
                    owner + " keeps " + present + " bytes and wants " + more
                            + " more, allowed are " + perAgent
                            + ": delete something, or make spec.memory.agentQuota of the SwarmCluster larger");
        }
    }

    /** An entry was written or deleted; {@code more} is the difference in bytes, negative when it became smaller. */
    public void changed(String owner, long more) {
        if (wanted()) {
            kept.merge(owner, more, Long::sum);
        }
    }

    /** Replaces the counters with the result of a survey. */
    public void counted(Map<String, Long> bytes) {
        kept = new HashMap<>(bytes);
    }
}
