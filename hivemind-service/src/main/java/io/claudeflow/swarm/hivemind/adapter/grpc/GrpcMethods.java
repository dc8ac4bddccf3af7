package io.claudeflow.swarm.hivemind.adapter.grpc;

import io.claudeflow.swarm.kit.http.Routes;
import io.claudeflow.swarm.mesh.grpc.ServedMethods;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.server.GrpcServer;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The gRPC methods of a replica, as routes in Vert.x' metrics. */
public final class GrpcMethods {
    private static final Set<String> PATHS = Stream
            .of(ServedMethods.SESSION, ServedMethods.WORK, ServedMethods.RELAY,
                    ServedMethods.JOIN_GROUP)
            .map(method -> "/" + method.fullMethodName())
            .collect(Collectors.toUnmodifiableSet());

    private GrpcMethods() {}

    /** Names the route of each call, and passes it to that server. */
    public static Handler<HttpServerRequest> routed(GrpcServer server) {
        return Routes.named(PATHS, StreamReset.enabledFor(server));
    }
}
