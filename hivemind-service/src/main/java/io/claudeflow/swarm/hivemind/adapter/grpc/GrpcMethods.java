package io.claudeflow.swarm.hivemind.adapter.grpc;

import io.claudeflow.swarm.kit.http.Routes;
import io.claudeflow.swarm.mesh.agent.v1.AgentGatewayGrpcService;
import io.claudeflow.swarm.mesh.peer.v1.PeerGatewayGrpcService;
import io.claudeflow.swarm.mesh.task.v1.TasksGrpcService;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.server.GrpcServer;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The gRPC methods of a replica, as routes in Vert.x' metrics. */
public final class GrpcMethods {
    private static final Set<String> PATHS = Stream
            .of(AgentGatewayGrpcService.Session, TasksGrpcService.Work, PeerGatewayGrpcService.Relay,
                    PeerGatewayGrpcService.JoinGroup)
            .map(method -> "/" + method.fullMethodName())
            .collect(Collectors.toUnmodifiableSet());

    private GrpcMethods() {}

    /** Names the route of each call, and passes it to that server. */
    public static Handler<HttpServerRequest> routed(GrpcServer server) {
        return Routes.named(PATHS, StreamReset.enabledFor(server));
    }
}
