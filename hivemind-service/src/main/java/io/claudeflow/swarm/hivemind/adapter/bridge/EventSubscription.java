package io.claudeflow.swarm.hivemind.adapter.bridge;

import io.claudeflow.swarm.hivemind.adapter.events.CloudEvents;
import io.claudeflow.swarm.hivemind.adapter.events.EventFeed;
import io.claudeflow.swarm.hivemind.events.EventType;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Passes events to a bus client. */
record EventSubscription(String address, ClientSocket socket) implements EventFeed.Sink {
    /** The types of events at each address. */
    static final Map<String, Set<EventType>> ADDRESSES = Map.of("swarm.events", Set.of(EventType.values()),
            "swarm.tasks", EventType.named("task,step"), "swarm.decisions", EventType.named("decision"),
            "swarm.agents", EventType.named("agent,topology"));

    @Override
    public Future<Void> send(List<CloudEvents.Text> events) {
        Future<Void> last = Future.succeededFuture();
        for (var event : events) {
            last = socket.send(address, Map.of("id", event.id().toString()), event.json());
        }
        return last;
    }

    @Override
    public Future<Void> resync(String reason) {
        return socket.send(address, Map.of(), CloudEvents.resync(reason));
    }

    @Override
    public void ended() {
        socket.close(ErrorCode.UNAVAILABLE,
                "this replica cannot send further events: connect again, and register with the header Last-Event-ID");
    }
}
