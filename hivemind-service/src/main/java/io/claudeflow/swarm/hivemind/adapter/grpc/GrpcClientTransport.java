package io.claudeflow.swarm.hivemind.adapter.grpc;

import io.claudeflow.swarm.hivemind.port.ClientSessions;
import io.claudeflow.swarm.hivemind.port.ClientTransport;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.grpc.GrpcCalls;
import io.claudeflow.swarm.mesh.grpc.ServedMethods;
import io.claudeflow.swarm.mesh.task.v1.ClientFrames;
import io.claudeflow.swarm.mesh.task.v1.TaskFrame;
import io.claudeflow.swarm.mesh.task.v1.TaskFrames;
import io.claudeflow.swarm.mesh.task.v1.Welcome;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The clients' streams over gRPC, on the agents' port of every replica. If another replica leads, a stream is passed on to it, or ends with
 * the leader's name if the client asks for that. One context: that of the agent transport.
 */
public final class GrpcClientTransport implements ClientTransport {
    private final Vertx vertx;
    private final IntFunction<SocketAddress> address;
    private final GrpcClient client;
    private final Map<Long, ClientRelay> relays = new HashMap<>();
    private final Map<Long, ClientStream> streams = new HashMap<>();
    private final ClientStream.Listener listener = new StreamListener();
    private @Nullable ClientSessions clients;
    private int leader = -1;
    private long lastStream;

    /** @param address maps a replica's ordinal to its port for clients */
    public GrpcClientTransport(Vertx vertx, IntFunction<SocketAddress> address, Certificates certificates) {
        client = GrpcCalls.client(vertx, TransportLimits.AGENT_WINDOW, certificates);
        this.vertx = vertx;
        this.address = address;
    }

    /** Adds the clients' service to a gRPC server. */
    public void serve(GrpcServer server) {
        server.callHandler(ServedMethods.WORK, this::accept);
    }

    private void accept(GrpcServerRequest<ClientFrames, TaskFrames> request) {
        if (streams.size() >= TransportLimits.CLIENT_STREAMS) {
            var reset = StreamReset.ofCurrentCall();
            request.response()
                    .status(GrpcStatus.RESOURCE_EXHAUSTED)
                    .statusMessage("this replica holds " + TransportLimits.CLIENT_STREAMS + " clients; try again later")
                    .end()
                    .onFailure(_ -> reset.send());
            return;
        }
        long id = ++lastStream;
        var stream = new ClientStream(id, vertx.getOrCreateContext(), request, listener);
        streams.put(id, stream);
        stream.open();
    }

    @Override
    public void leader(int newLeader, @Nullable ClientSessions leading) {
        leader = newLeader;
        clients = leading;
        List.copyOf(streams.values()).forEach(this::sendAway);
    }

    private void sendAway(ClientStream stream) {
        var welcome = Welcome.newBuilder().setLeads(false).setLeader(leader);
        if (leader >= 0 && stream.redirect()) {
            welcome.setLeaderAddress(ServerAddress.at(address.apply(leader).host(), address.apply(leader).port()));
        }
        streams.remove(stream.id());
        stream.send(TaskFrame.newBuilder().setWelcome(welcome).build());
        stream.end();
    }

    @Override
    public void send(long client, TaskFrame frame) {
        var stream = streams.get(client);
        if (stream != null) {
            stream.send(frame);
        }
    }

    @Override
    public void close(long client) {
        var stream = streams.get(client);
        if (stream != null) {
            stream.end();
        }
    }

    private final class StreamListener implements ClientStream.Listener {
        @Override
        public void said(ClientStream stream, ClientFrames frames) {
            var heard = clients;
            if (heard == null && leader >= 0 && !stream.redirect()) {
                relays.computeIfAbsent(stream.id(),
                        _ -> new ClientRelay(vertx, client, address.apply(leader), stream, () -> sendAway(stream)))
                        .pass(frames);
            } else if (heard == null) {
                sendAway(stream);
            } else if (streams.containsKey(stream.id())) {
                heard.said(stream.id(), frames.getFramesList());
            }
        }

        @Override
        public void closed(ClientStream stream) {
            Optional.ofNullable(relays.remove(stream.id())).ifPresent(ClientRelay::close);
            var heard = clients;
            if (streams.remove(stream.id()) != null && heard != null) {
                heard.left(stream.id());
            }
        }
    }
}
