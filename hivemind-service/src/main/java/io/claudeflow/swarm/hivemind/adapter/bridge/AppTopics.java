package io.claudeflow.swarm.hivemind.adapter.bridge;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.bus.Topic;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The users' own topics, {@code app.*}. Their messages cross the internal bus inside one typed topic, and are not stored. */
public final class AppTopics {
    static final String PREFIX = "app.";

    private static final Topic<Published> TOPIC = new Topic<>("hivemind.topics", Published.class);

    private final Bus bus;
    private final String clusterUid;
    private final Map<String, Set<ClientSocket>> subscribers = new HashMap<>();

    /**
     * A message on its way to all replicas.
     *
     * @param clusterUid local swarms may share a bus
     * @param sender     the account of its publisher
     */
    record Published(String clusterUid, String address, String sender, String json) {}

    public AppTopics(Bus bus, String clusterUid) {
        this.bus = bus;
        this.clusterUid = clusterUid;
    }

    public Future<Bus.Registration> start() {
        return bus.subscribe(TOPIC, this::deliver);
    }

    void publish(String address, Caller sender, String json) {
        int size = json.getBytes(StandardCharsets.UTF_8).length;
        if (size > BridgeLimits.TOPIC_MESSAGE) {
            throw new SwarmException(ErrorCode.TOO_LARGE, "body: has " + size + " bytes, allowed are "
                    + BridgeLimits.TOPIC_MESSAGE + "; put larger data into the shared memory");
        }
        bus.publish(TOPIC, new Published(clusterUid, address, sender.account(), json));
    }

    /** Returns what ends the subscription. */
    Runnable subscribe(String address, ClientSocket socket) {
        subscribers.computeIfAbsent(address, _ -> new HashSet<>()).add(socket);
        return () -> subscribers.computeIfPresent(address, (_, sockets) -> {
            sockets.remove(socket);
            return sockets.isEmpty() ? null : sockets;
        });
    }

    private void deliver(Published message) {
        if (message.clusterUid().equals(clusterUid)) {
            List.copyOf(subscribers.getOrDefault(message.address(), Set.of()))
                    .forEach(socket -> socket.push(message.address(), Map.of("sender", message.sender()),
                            message.json()));
        }
    }
}
