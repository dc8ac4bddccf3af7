package io.claudeflow.swarm.mesh.agent.v1;

import io.vertx.core.Future;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import io.vertx.grpc.server.GrpcServerResponse;

/** The base class for a server of AgentGateway. Override either form of each method, and pass the object to {@link AgentGatewayGrpcService#of}. */
public class AgentGatewayService implements AgentGateway {
    @Override
    public Future<ReadStream<GatewayFrames>> session(ReadStream<AgentFrames> request) {
        throw new UnsupportedOperationException("this server does not override session");
    }

    protected void session(ReadStream<AgentFrames> request, WriteStream<GatewayFrames> response) {
        session(request).compose(frames -> frames.pipe().endOnFailure(false).to(response)).onFailure(failure -> {
            if (response instanceof GrpcServerResponse<?, ?> call) {
                call.fail(failure);
            }
        });
    }
}
