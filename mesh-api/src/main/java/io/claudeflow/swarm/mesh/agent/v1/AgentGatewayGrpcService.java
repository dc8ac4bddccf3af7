package io.claudeflow.swarm.mesh.agent.v1;

import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;

/** The methods of the service AgentGateway, for the {@code callHandler} of a gRPC server. */
public final class AgentGatewayGrpcService {
    public static final ServiceName SERVICE_NAME = ServiceName.create("swarm.agent.v1", "AgentGateway");
    public static final ServiceMethod<AgentFrames, GatewayFrames> Session = ServiceMethod.server(SERVICE_NAME,
            "Session", GrpcMessageEncoder.encoder(), GrpcMessageDecoder.decoder(AgentFrames.getDefaultInstance()));

    private AgentGatewayGrpcService() {}
}
