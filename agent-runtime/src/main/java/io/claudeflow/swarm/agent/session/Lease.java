package io.claudeflow.swarm.agent.session;

import java.util.TreeMap;

/**
 * Tells when the agent has to stop its steps because its lease is about to end. A lease is counted from when the heartbeat was sent, not
 * from when the answer arrived: the leader's own period starts later, so the agent always stops before the leader assigns its steps to
 * another agent, however slow the answer was. Times are in milliseconds of a monotonic clock. Pure; one thread.
 */
final class Lease {
    /** The number of unanswered heartbeats that are kept. */
    private static final int REMEMBERED = 64;

    private final TreeMap<Long, Long> sent = new TreeMap<>();
    private long period = Long.MAX_VALUE;
    private long since;
    private boolean held;

    /** The leader has accepted the agent, whose registration was sent at {@code registered}. */
    void begin(long registered, long fenceMillis) {
        sent.clear();
        period = fenceMillis;
        since = registered;
        held = true;
    }

    void beat(long sequence, long now) {
        sent.put(sequence, now);
        if (sent.size() > REMEMBERED) {
            sent.pollFirstEntry();
        }
    }

    void granted(long sequence) {
        var at = sent.get(sequence);
        if (at != null && held) {
            since = Math.max(since, at);
            sent.headMap(sequence, true).clear();
        }
    }

    /** Milliseconds until the lease ends, never negative; {@code Long.MAX_VALUE} when no lease is held. */
    long left(long now) {
        return held ? Math.max(0, since + period - now) : Long.MAX_VALUE;
    }

    void lost() {
        held = false;
    }
}
