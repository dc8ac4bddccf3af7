package io.claudeflow.swarm.mesh.grpc;

import io.claudeflow.swarm.kit.tls.Certificates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.common.ServiceMethod;

/**
 * Opens gRPC calls.
 *
 * @deprecated use {@link GrpcCalls}
 */
@Deprecated
public final class Dial {
    /** See {@link GrpcCalls#MESSAGE}. */
    public static final int MESSAGE = GrpcCalls.MESSAGE;

    private Dial() {}

    /** See {@link GrpcCalls#client}. */
    public static GrpcClient client(Vertx vertx, int window, Certificates certificates) {
        return GrpcCalls.client(vertx, window, certificates);
    }

    /** See {@link GrpcCalls#call}. */
    public static <Q, R> Future<GrpcClientRequest<Q, R>> call(GrpcClient client, SocketAddress address,
            ServiceMethod<R, Q> method) {
        return GrpcCalls.call(client, address, method);
    }
}
