package io.claudeflow.swarm.hivemind.adapter.raft;

import java.time.Duration;
import org.apache.ratis.server.leader.FollowerInfo;

/**
 * Notices a follower that answers heartbeats, but gets no entries. Ratis sends the two through separate channels, and gRPC may keep failing on
 * just one of them, which {@link RaftMembers#renewSilent} cannot see. Only the appender's thread calls this, so it never interrupts a snapshot.
 */
final class StalledFollower {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final FollowerInfo follower;
    private long reached = Long.MIN_VALUE;
    private long since;

    StalledFollower(FollowerInfo follower) {
        this.follower = follower;
    }

    /**
     * True once for each ten seconds in which the follower was behind and made no progress.
     *
     * @param last the index of the leader's last entry
     */
    boolean needsNewConnection(long last) {
        long index = Math.max(follower.getMatchIndex(), follower.getCommitIndex());
        long now = System.nanoTime();
        boolean answers = follower.getLastRpcResponseTime().elapsedTimeMs() < PATIENCE.toMillis() / 2;
        boolean stalled = answers && index < last && index == reached;
        boolean due = stalled && now - since > PATIENCE.toNanos();
        if (due || !stalled) {
            reached = index;
            since = now;
        }
        return due;
    }
}
