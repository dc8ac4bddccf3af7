package io.claudeflow.swarm.operator.cluster;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How often the swarms whose pods have not started are checked for problems. The interval grows with their number. Otherwise the checks of
 * many new swarms would delay the creation of the next ones, and the work for all would grow with their square. Any thread.
 */
final class PodPolls {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration PER_SWARM = Duration.ofMillis(500);

    private final Set<String> waiting = ConcurrentHashMap.newKeySet();

    /** Notes that the swarm with this UID waits, and returns when to check it again. */
    Duration next(String uid) {
        waiting.add(uid);
        return Collections.max(List.of(INTERVAL, PER_SWARM.multipliedBy(waiting.size())));
    }

    /** The swarm waits no longer, or is gone. */
    void end(String uid) {
        waiting.remove(uid);
    }
}
