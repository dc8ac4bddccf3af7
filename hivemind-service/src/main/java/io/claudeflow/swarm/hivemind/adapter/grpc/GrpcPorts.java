package io.claudeflow.swarm.hivemind.adapter.grpc;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.grpc.server.GrpcServer;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** The transport's gRPC servers, with the limits of {@link TransportLimits}. */
final class GrpcPorts {
    private GrpcPorts() {}

    static HttpServer server(Vertx vertx, int window, GrpcServer service,
            UnaryOperator<HttpServerOptions> security) {
        var options = new HttpServerOptions().setTcpKeepAlive(true)
                .setTcpNoDelay(true)
                .setMaxWebSocketFrameSize(TransportLimits.WEBSOCKET_FRAME)
                .setMaxWebSocketMessageSize(TransportLimits.WEBSOCKET_FRAME)
                // Each compressing connection would hold about 300 KiB.
                .setPerMessageWebSocketCompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setHandle100ContinueAutomatically(true)
                .setHttp2ConnectionWindowSize(window)
                .setInitialSettings(new Http2Settings().setMaxConcurrentStreams(TransportLimits.STREAMS_PER_CONNECTION)
                        .setInitialWindowSize(window));
        return vertx.createHttpServer(security.apply(options)).requestHandler(GrpcMethods.routed(service));
    }

    /** Closes at once if {@code millis} is zero, else lets everything written so far leave first. */
    static Future<Void> close(HttpServer server, long millis) {
        return millis == 0 ? server.close() : server.shutdown(Math.min(millis, 1_000), TimeUnit.MILLISECONDS);
    }
}
