package io.claudeflow.swarm.mesh.grpc;

import io.claudeflow.swarm.kit.names.ConnectTimeLookup;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.WireFormat;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerOptions;
import java.util.concurrent.TimeUnit;

/** Opens and accepts gRPC calls. Any thread. */
public final class GrpcCalls {
    /** The maximum size of a message, in bytes. */
    public static final int MESSAGE = 4 << 20;
    /** The timeout for a usable connection, in milliseconds. A frozen process still accepts connections, but does not answer on them. */
    private static final int CONNECT = 1_000;

    private GrpcCalls() {}

    /**
     * A client that uses HTTP/2 without an upgrade request.
     *
     * @param window the flow control window in bytes, per call and per connection
     */
    public static GrpcClient client(Vertx vertx, int window, Certificates certificates) {
        return GrpcClient.builder(vertx)
                .withAddressResolver(ConnectTimeLookup.RESOLVER)
                .with(new GrpcClientOptions().setMaxMessageSize(MESSAGE))
                .with(
                        certificates.usedBy(new HttpClientOptions().setHttp2ClearTextUpgrade(false)
                                .setConnectTimeout(CONNECT)
                                .setTcpKeepAlive(true)
                                .setTcpNoDelay(true)
                                // A client has few connections, which their peers end.
                                .setKeepAliveTimeout(0)
                                .setHttp2KeepAliveTimeout(0)
                                .setHttp2ConnectionWindowSize(window)
                                .setInitialSettings(new Http2Settings().setInitialWindowSize(window))))
                .build();
    }

    /** A server that takes messages of the same size as the clients do. Its methods are the {@link ServedMethods}. */
    public static GrpcServer server(Vertx vertx) {
        return GrpcServer.server(vertx, new GrpcServerOptions().setMaxMessageSize(MESSAGE));
    }

    /** Opens a call; fails when there is no usable connection within a second. */
    public static <Q, R> Future<GrpcClientRequest<Q, R>> call(GrpcClient client, SocketAddress address,
            ServiceMethod<R, Q> method) {

        var calling = client
                .request(ServerAddress.socket(address.host(), address.port()), method);
        return calling.timeout(CONNECT, TimeUnit.MILLISECONDS)
                .onFailure(_ -> calling.onSuccess(GrpcCalls::discard).onFailure(_ -> {}));
    }

    /**
     * Cancels a call on which nothing has been written. Vert.x 5.2 releases its stream only if the headers have been sent, and a connection
     * has a limited number of streams.
     */
    public static void discard(GrpcClientRequest<?, ?> call) {
        call.format(WireFormat.PROTOBUF).writeHead().onComplete(_ -> call.cancel());
    }
}
