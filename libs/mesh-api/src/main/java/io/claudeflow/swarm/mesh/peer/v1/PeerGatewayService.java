package io.claudeflow.swarm.mesh.peer.v1;

import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import io.vertx.grpc.server.GrpcServerResponse;

/** The base class for a server of PeerGateway. Override either form of each method, and pass the object to {@link PeerGatewayGrpcService#of}. */
public class PeerGatewayService implements PeerGateway {
    @Override
    public Future<ReadStream<PeerFrames>> relay(ReadStream<PeerFrames> request) {
        throw new UnsupportedOperationException("this server does not override relay");
    }

    protected void relay(ReadStream<PeerFrames> request, WriteStream<PeerFrames> response) {
        relay(request).compose(frames -> frames.pipe().endOnFailure(false).to(response)).onFailure(failure -> {
            if (response instanceof GrpcServerResponse<?, ?> call) {
                call.fail(failure);
            }
        });
    }

    @Override
    public Future<JoinReply> joinGroup(JoinRequest request) {
        throw new UnsupportedOperationException("this server does not override joinGroup");
    }

    protected void joinGroup(JoinRequest request, Completable<JoinReply> response) {
        joinGroup(request).onComplete(response);
    }
}
