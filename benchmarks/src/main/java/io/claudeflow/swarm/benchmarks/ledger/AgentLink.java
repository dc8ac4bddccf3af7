package io.claudeflow.swarm.benchmarks.ledger;

import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrames;
import io.claudeflow.swarm.mesh.agent.v1.AgentGatewayGrpcClient;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrames;
import io.claudeflow.swarm.mesh.agent.v1.Heartbeat;
import io.claudeflow.swarm.mesh.agent.v1.Register;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An agent's stream to a gateway; reconnects when it breaks. Frames of one event-loop tick are sent together. */
final class AgentLink {
    private static final long HEARTBEAT = 1_000;
    private static final long RETRY_DELAY_MILLIS = 200;

    private final Vertx vertx;
    private final Context context;
    private final GrpcClient client;
    private final SocketAddress gateway;
    private final String token;
    private final Consumer<GatewayFrame> received;
    private final String session = UUID.randomUUID().toString();
    private @Nullable GrpcClientRequest<AgentFrames, GatewayFrames> stream;
    private AgentFrames.Builder gathered = AgentFrames.newBuilder();
    private long beats;

    /** Connects on the current context. */
    AgentLink(Vertx vertx, GrpcClient client, SocketAddress gateway, String token, Consumer<GatewayFrame> received) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.client = client;
        this.gateway = gateway;
        this.token = token;
        this.received = received;
        connect();
        vertx.setPeriodic(HEARTBEAT, _ -> beat());
    }

    private void connect() {
        client.request(gateway, AgentGatewayGrpcClient.Session).onSuccess(call -> {
            stream = call;
            call.response().onSuccess(response -> {
                response.handler(frames -> frames.getFramesList().forEach(received));
                response.endHandler(_ -> over(call));
                response.exceptionHandler(_ -> over(call));
                response.errorHandler(_ -> over(call));
            }).onFailure(_ -> over(call));
            say(AgentFrame.newBuilder()
                    .setRegister(Register.newBuilder().setVersion(Release.VERSION).setToken(token).setSession(session))
                    .build());
        }).onFailure(_ -> vertx.setTimer(RETRY_DELAY_MILLIS, _ -> connect()));
    }

    private void over(GrpcClientRequest<AgentFrames, GatewayFrames> call) {
        if (stream == call) {
            stream = null;
            vertx.setTimer(RETRY_DELAY_MILLIS, _ -> connect());
        }
    }

    private void beat() {
        say(AgentFrame.newBuilder().setHeartbeat(Heartbeat.newBuilder().setSequence(++beats)).build());
    }

    void say(AgentFrame frame) {
        if (gathered.getFramesCount() == 0) {
            context.runOnContext(_ -> flush());
        }
        gathered.addFrames(frame);
    }

    private void flush() {
        var frames = gathered.build();
        gathered = AgentFrames.newBuilder();
        var open = stream;
        if (open != null) {
            open.write(frames).onFailure(_ -> over(open));
        }
    }
}
