package io.claudeflow.swarm.mesh.grpc;

import com.google.protobuf.Message;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrames;
import io.claudeflow.swarm.mesh.agent.v1.AgentGatewayGrpcClient;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrames;
import io.claudeflow.swarm.mesh.peer.v1.JoinReply;
import io.claudeflow.swarm.mesh.peer.v1.JoinRequest;
import io.claudeflow.swarm.mesh.peer.v1.PeerFrames;
import io.claudeflow.swarm.mesh.peer.v1.PeerGatewayGrpcClient;
import io.claudeflow.swarm.mesh.task.v1.ClientFrames;
import io.claudeflow.swarm.mesh.task.v1.TaskFrames;
import io.claudeflow.swarm.mesh.task.v1.TasksGrpcClient;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;

/** The server's side of the gRPC methods. Only the clients are generated, because the generated servers do not compile with Vert.x 5.2. */
public final class ServedMethods {
    public static final ServiceMethod<AgentFrames, GatewayFrames> SESSION = served(AgentGatewayGrpcClient.Session,
            AgentFrames.getDefaultInstance());
    public static final ServiceMethod<ClientFrames, TaskFrames> WORK = served(TasksGrpcClient.Work,
            ClientFrames.getDefaultInstance());
    public static final ServiceMethod<PeerFrames, PeerFrames> RELAY = served(PeerGatewayGrpcClient.Relay,
            PeerFrames.getDefaultInstance());
    public static final ServiceMethod<JoinRequest, JoinReply> JOIN_GROUP = served(PeerGatewayGrpcClient.JoinGroup,
            JoinRequest.getDefaultInstance());

    private ServedMethods() {}

    private static <Q extends Message, R extends Message> ServiceMethod<Q, R> served(ServiceMethod<R, Q> ofClient,
            Q emptyRequest) {
        return ServiceMethod.server(ofClient.serviceName(), ofClient.methodName(), GrpcMessageEncoder.encoder(),
                GrpcMessageDecoder.decoder(emptyRequest));
    }
}
