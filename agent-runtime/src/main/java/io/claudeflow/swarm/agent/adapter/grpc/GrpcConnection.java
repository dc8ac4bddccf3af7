package io.claudeflow.swarm.agent.adapter.grpc;

import io.claudeflow.swarm.agent.session.Gateway;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrames;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrames;
import io.claudeflow.swarm.mesh.grpc.GrpcCalls;
import io.claudeflow.swarm.mesh.grpc.KeepAlive;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One gRPC stream to a gateway. Used on one Vert.x context. */
final class GrpcConnection implements Gateway.Connection {
    /** When the gateway has not read this many sent bytes, the stream is cancelled. */
    private static final long UNTAKEN = 16 << 20;
    /** The size of a message, in bytes, beyond which further frames go into a new one. */
    private static final long GATHERED = 1 << 20;

    private final Context context;
    private final GrpcClientRequest<AgentFrames, GatewayFrames> call;
    private final SocketAddress address;
    private final Gateway.Listener listener;
    private final Promise<Void> over = Promise.promise();
    private final KeepAlive keepAlive;
    private List<AgentFrame> pending = new ArrayList<>();
    private @Nullable GrpcClientResponse<AgentFrames, GatewayFrames> incoming;
    private long pendingBytes;
    private long untaken;
    /** The interval of the agent's heartbeats; 0 before the welcome. */
    private long heartbeatMillis;
    private boolean written;
    private boolean closed;

    private GrpcConnection(Context context, GrpcClientRequest<AgentFrames, GatewayFrames> call, SocketAddress address,
            Gateway.Listener listener) {
        this.context = context;
        this.call = call;
        this.address = address;
        this.listener = listener;
        this.keepAlive = new KeepAlive(context.owner(), call.connection(),
                () -> closed("the gateway gives no sign of life"));
    }

    static GrpcConnection open(Context context, GrpcClientRequest<AgentFrames, GatewayFrames> call,
            SocketAddress address, Gateway.Listener listener) {
        var connection = new GrpcConnection(context, call, address, listener);
        call.exceptionHandler(cause -> connection.closed(String.valueOf(cause.getMessage())));
        call.response()
                .onSuccess(connection::listen)
                .onFailure(cause -> connection.closed(String.valueOf(cause.getMessage())));
        return connection;
    }

    private void listen(GrpcClientResponse<AgentFrames, GatewayFrames> response) {
        incoming = response;
        response.handler(frames -> {
            keepAlive.heard();
            frames.getFramesList().forEach(this::heard);
            if (!closed) {
                listener.frames(frames.getFramesList());
            }
        });
        response.exceptionHandler(cause -> closed(String.valueOf(cause.getMessage())));
        response.errorHandler(error -> closed("the stream was reset: " + error));
        response.endHandler(_ -> {
            var said = response.statusMessage();
            var message = said != null ? said : response.trailers().get("grpc-message");
            closed("the gateway ended the stream" + (message == null ? "" : ": " + message));
        });
    }

    /** With rare heartbeats and a long lease, the gateway is not asked more often whether it is there, and has longer to answer. */
    private void heard(GatewayFrame frame) {
        if (frame.hasWelcome()) {
            heartbeatMillis = frame.getWelcome().getHeartbeatMillis();
            keepAlive.patience(frame.getWelcome().getFenceMillis() / 4);
        }
        if (!frame.hasLeaseGrant()) {
            watchGateway(true);
        }
    }

    /**
     * An agent with steps pings between its heartbeats, so that it finds another gateway long before its lease ends. An idle agent pings only when
     * the answer to a heartbeat is late.
     */
    private void watchGateway(boolean working) {
        if (heartbeatMillis > 0) {
            keepAlive.quiet(Math.max(1, working ? heartbeatMillis / 2 : heartbeatMillis * 5 / 4));
        }
    }

    @Override
    public void pause(boolean paused) {
        if (incoming != null && paused) {
            incoming.pause();
        } else if (incoming != null) {
            incoming.resume();
        }
    }

    @Override
    public String address() {
        return ServerAddress.at(address.host(), address.port());
    }

    @Override
    public void send(AgentFrame frame) {
        if (closed) {
            return;
        }
        if (frame.hasHeartbeat()) {
            watchGateway(frame.getHeartbeat().getRunning() > 0);
        }
        long size = frame.getSerializedSize();
        if (pendingBytes + size > GATHERED) {
            flush();
        }
        pending.add(frame);
        pendingBytes += size;
        if (pending.size() == 1) {
            context.runOnContext(_ -> flush());
        }
    }

    private void flush() {
        if (closed || pending.isEmpty()) {
            return;
        }
        var frames = AgentFrames.newBuilder().addAllFrames(pending).build();
        long size = pendingBytes;
        pending = new ArrayList<>();
        pendingBytes = 0;
        untaken += size;
        if (untaken > UNTAKEN) {
            cancel();
            closed("the gateway does not read");
            return;
        }
        written = true;
        try {
            call.write(frames)
                    .onSuccess(_ -> untaken -= size)
                    .onFailure(cause -> closed(String.valueOf(cause.getMessage())));
        } catch (IllegalStateException gone) {
            closed(String.valueOf(gone.getMessage()));
        }
    }

    @Override
    public Future<Void> end(Duration deadline) {
        flush();
        if (closed) {
            return Future.succeededFuture();
        }
        written = true;
        call.end().onFailure(cause -> closed(String.valueOf(cause.getMessage())));
        return over.future()
                .timeout(Math.max(1, deadline.toMillis()), TimeUnit.MILLISECONDS)
                .recover(_ -> {
                    abort();
                    return Future.succeededFuture();
                });
    }

    @Override
    public void abort() {
        finish();
        cancel();
    }

    private void cancel() {
        if (written) {
            call.cancel();
        } else {
            written = true;
            GrpcCalls.discard(call);
        }
    }

    private void closed(String reason) {
        if (!closed) {
            finish();
            listener.closed(reason);
        }
    }

    private void finish() {
        closed = true;
        keepAlive.stop();
        over.tryComplete();
    }
}
