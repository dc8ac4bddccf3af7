package io.claudeflow.swarm.hivemind.adapter.raft;

import io.claudeflow.swarm.kit.config.TimeoutScale;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Ratis' gRPC transport, extended because only a log appender gets access to the followers' state, which {@link FollowerContact} needs.
 * Ratis creates it by its class name.
 */
final class ObservedGrpc implements RpcType {
    private static final String ANSWERS = "swarm.follower.answers";
    private static final String SCALE = "swarm.timeout.scale";

    static void use(RaftProperties properties, Parameters parameters, FollowerContact answers, TimeoutScale scale) {
        RaftConfigKeys.Rpc.setType(properties, new ObservedGrpc());
        parameters.put(ANSWERS, answers, FollowerContact.class);
        parameters.put(SCALE, scale, TimeoutScale.class);
    }

    @Override
    public String name() {
        return ObservedGrpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        var answers = parameters.getNonNull(ANSWERS, FollowerContact.class);
        var scale = parameters.getNonNull(SCALE, TimeoutScale.class);
        return new GrpcFactory(parameters) {
            @Override
            public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
                answers.follows(follower);
                return new WaitingLogAppender(server, state, follower, scale);
            }
        };
    }
}
