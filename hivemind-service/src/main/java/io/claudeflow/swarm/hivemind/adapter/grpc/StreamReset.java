package io.claudeflow.swarm.hivemind.adapter.grpc;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.grpc.common.GrpcError;
import io.vertx.grpc.server.GrpcServer;

/**
 * Resets the HTTP/2 stream of a gRPC call on the server, which frees the data that the peer has not read. In Vert.x 5.2,
 * {@code GrpcServerResponse.cancel} cannot do that: it queues trailers behind the unread data, and throws if the response has ended.
 */
final class StreamReset {
    private static final ScopedValue<HttpServerResponse> CURRENT = ScopedValue.newInstance();

    private final HttpServerResponse response;

    private StreamReset(HttpServerResponse response) {
        this.response = response;
    }

    /** Passes requests to the server, and lets its call handlers use {@link #ofCurrentCall}. */
    static Handler<HttpServerRequest> enabledFor(GrpcServer server) {
        return request -> ScopedValue.where(CURRENT, request.response()).run(() -> server.handle(request));
    }

    /** Must be called while the call handler runs. The result can be used later. */
    static StreamReset ofCurrentCall() {
        return new StreamReset(CURRENT.get());
    }

    /** Does nothing if both sides have ended the stream, or if it has been reset. */
    void send() {
        var _ = response.reset(GrpcError.CANCELLED.http2ResetCode);
    }
}
