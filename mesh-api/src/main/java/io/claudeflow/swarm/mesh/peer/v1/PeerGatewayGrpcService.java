package io.claudeflow.swarm.mesh.peer.v1;

import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;

/** The methods of the service PeerGateway, for the {@code callHandler} of a gRPC server. */
public final class PeerGatewayGrpcService {
    public static final ServiceName SERVICE_NAME = ServiceName.create("swarm.peer.v1", "PeerGateway");
    public static final ServiceMethod<PeerFrames, PeerFrames> Relay = ServiceMethod.server(SERVICE_NAME, "Relay",
            GrpcMessageEncoder.encoder(), GrpcMessageDecoder.decoder(PeerFrames.getDefaultInstance()));
    public static final ServiceMethod<JoinRequest, JoinReply> JoinGroup = ServiceMethod.server(SERVICE_NAME,
            "JoinGroup", GrpcMessageEncoder.encoder(), GrpcMessageDecoder.decoder(JoinRequest.getDefaultInstance()));

    private PeerGatewayGrpcService() {}
}
