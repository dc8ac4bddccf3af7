package io.claudeflow.swarm.memory.access;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.mesh.token.Caller;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;

/**
 * Limits the bytes that each agent may store, so that no agent fills the memory. Writes through this gateway count at once, and those through
 * others as soon as these report them. A regular survey of all entries corrects the counters for expired entries and lost
 * reports. Used on one Vert.x context.
 */
public final class Quotas {
    private final long perAgent;
    /** The stored bytes by owner. */
    private Map<String, Long> kept = new HashMap<>();
    /** The part of {@link #kept} that belongs to writes which have not completed. */
    private final Map<String, Long> reserved = new HashMap<>();
    private final Map<String, Movement> duringSurvey = new HashMap<>();
    private ObjLongConsumer<String> listener = (_, _) -> {};
    private boolean counted;

    /** How far a counter is above its lowest value, and below its highest value, since the survey began. */
    private record Movement(long rise, long fall) {
        static final Movement NONE = new Movement(0, 0);

        Movement plus(long more) {
            return new Movement(Math.max(0, rise + more), Math.max(0, fall - more));
        }
    }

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
            add(owner, more);
            listener.accept(owner, more);
        }
    }

    /** Counts a write that has not completed. The same call with the negative number releases the bytes. */
    public void reserve(String owner, long more) {
        if (wanted()) {
            reserved.merge(owner, more, Long::sum);
            reserved.remove(owner, 0L);
            changed(owner, more);
        }
    }

    private void add(String owner, long more) {
        kept.merge(owner, more, Long::sum);
        duringSurvey.put(owner, duringSurvey.getOrDefault(owner, Movement.NONE).plus(more));
    }

    /** Must be called before a survey reads its first entry. */
    public void surveyBegins() {
        duringSurvey.clear();
        reserved.forEach((owner, bytes) -> duringSurvey.put(owner, new Movement(bytes, 0)));
    }

    /**
     * Corrects the counters with the result of a survey. The survey may have missed the writes and deletions since it began, so a counter
     * may differ from the result by as much as it has moved meanwhile.
     */
    public void surveyed(Map<String, Long> bytes) {
        var corrected = new HashMap<>(bytes);
        duringSurvey.forEach((owner, moved) -> {
            long seen = bytes.getOrDefault(owner, 0L);
            corrected.put(owner,
                    Math.clamp(kept.getOrDefault(owner, 0L), Math.max(0, seen - moved.fall()), seen + moved.rise()));
        });
        counted(corrected);
    }

    /** Replaces the counters, for example with the totals of another gateway. */
    public void counted(Map<String, Long> bytes) {
        kept = new HashMap<>(bytes);
        counted = true;
    }

    /** Calls the listener with the arguments of each call of {@link #changed}. */
    public void onChange(ObjLongConsumer<String> newListener) {
        listener = newListener;
    }

    /** Adds the differences in bytes that another gateway reports. */
    public void changedElsewhere(Map<String, Long> more) {
        more.forEach(this::add);
    }

    /** The bytes by owner; empty until they have been counted once. */
    public Optional<Map<String, Long>> totals() {
        return counted ? Optional.of(Map.copyOf(kept)) : Optional.empty();
    }
}
