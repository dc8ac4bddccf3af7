package io.claudeflow.swarm.operator.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/**
 * How often the swarms whose pods have not started are checked for problems. The interval grows with their number. Otherwise the checks of
 * many new swarms would delay the creation of the next ones, and the work for all would grow with their square. Swarms that have waited for
 * long do not delay the checks of those that have just begun to wait. Any thread.
 */
final class PodPolls {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration PER_SWARM = Duration.ofMillis(500);
    private static final Duration RECENT = Duration.ofMinutes(2);

    private final Set<String> waiting = new HashSet<>();
    /** When each of those began to wait that did so recently, the earliest first. */
    private final SequencedMap<String, Instant> recent = new LinkedHashMap<>();

    /** Notes that the swarm with this UID waits, and returns when to check it again. */
    synchronized Duration next(String uid, Instant now) {
        if (waiting.add(uid)) {
            recent.put(uid, now);
        }
        while (!recent.isEmpty() && recent.firstEntry().getValue().plus(RECENT).isBefore(now)) {
            recent.pollFirstEntry();
        }
        int swarms = recent.containsKey(uid) ? recent.size() : waiting.size();
        return Collections.max(List.of(INTERVAL, PER_SWARM.multipliedBy(swarms)));
    }

    /** The swarm waits no longer, or is gone. */
    synchronized void end(String uid) {
        waiting.remove(uid);
        recent.remove(uid);
    }
}
