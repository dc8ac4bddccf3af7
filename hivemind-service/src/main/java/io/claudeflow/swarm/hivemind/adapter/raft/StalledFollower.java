package io.claudeflow.swarm.hivemind.adapter.raft;

import io.claudeflow.swarm.kit.config.TimeoutScale;
import java.time.Duration;
import org.apache.ratis.server.leader.FollowerInfo;

/**
 * Notices a follower that answers heartbeats, but gets no entries. Ratis sends the two through separate channels, and gRPC may keep failing on
 * just one of them, which {@link RaftMembers#renewSilent} cannot see. Only the appender's thread calls this, so it never interrupts a snapshot.
 */
final class StalledFollower {
    private final FollowerInfo follower;
    private final Duration silence;
    private long reached = Long.MIN_VALUE;
    private long since;

    StalledFollower(FollowerInfo follower, TimeoutScale scale) {
        this.follower = follower;
        silence = Duration.ofMillis(scale.of(RaftMembers.SILENT_MILLIS));
    }

    /**
     * True each time that the follower was behind without progress for twice as long as it may be silent.
     *
     * @param last the index of the leader's last entry
     */
    boolean needsNewConnection(long last) {
        long index = Math.max(follower.getMatchIndex(), follower.getCommitIndex());
        long now = System.nanoTime();
        boolean answers = follower.getLastRpcResponseTime().elapsedTimeMs() < silence.toMillis();
        boolean stalled = answers && index < last && index == reached;
        boolean due = stalled && now - since > 2 * silence.toNanos();
        if (due || !stalled) {
            reached = index;
            since = now;
        }
        return due;
    }
}
