package io.claudeflow.swarm.hivemind.adapter.raft;

import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;

/**
 * When a follower has closed its stream, the appender of Ratis 3.3.0 wants to send at once, finds nothing to send, and so spins until the
 * next heartbeat is due. This one waits for an entry or that heartbeat.
 */
final class WaitingLogAppender extends GrpcLogAppender {
    WaitingLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        super(server, state, follower);
    }

    @Override
    public boolean shouldSendAppendEntries() {
        return hasAppendEntries() || getHeartbeatWaitTimeMs() <= 0;
    }
}
