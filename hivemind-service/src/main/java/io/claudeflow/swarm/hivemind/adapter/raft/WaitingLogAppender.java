package io.claudeflow.swarm.hivemind.adapter.raft;

import io.claudeflow.swarm.kit.config.TimeoutScale;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When a follower has closed its stream, the appender of Ratis 3.3.0 wants to send at once, finds nothing to send, and so spins until the
 * next heartbeat is due. This one waits for an entry or that heartbeat. It also connects anew to a {@link StalledFollower}.
 */
final class WaitingLogAppender extends GrpcLogAppender {
    private static final Logger STALLS = LoggerFactory.getLogger(StalledFollower.class);

    private final StalledFollower stall;

    WaitingLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower, TimeoutScale scale) {
        super(server, state, follower);
        stall = new StalledFollower(follower, scale);
    }

    /** Ratis calls this once in each round of the appender's thread. */
    @Override
    public long getWaitTimeMs() {
        if (stall.needsNewConnection(getRaftLog().getNextIndex() - 1)) {
            STALLS.atWarn().addKeyValue("peer", getFollowerId()).log("a follower gets no entries, connecting anew");
            // Closing the old channels takes seconds, and heartbeats have to go on meanwhile.
            Thread.startVirtualThread(() -> getServerRpc().getProxies().resetProxy(getFollowerId()));
        }
        return super.getWaitTimeMs();
    }

    @Override
    public boolean shouldSendAppendEntries() {
        return hasAppendEntries() || getHeartbeatWaitTimeMs() <= 0;
    }
}
