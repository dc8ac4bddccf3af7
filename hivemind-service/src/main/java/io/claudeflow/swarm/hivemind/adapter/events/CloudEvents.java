package io.claudeflow.swarm.hivemind.adapter.events;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.claudeflow.swarm.hivemind.events.EventId;
import io.claudeflow.swarm.hivemind.events.SwarmEvent;
import io.claudeflow.swarm.kit.bus.Json;
import java.time.Instant;
import java.util.LinkedHashMap;

/** Writes events as CloudEvents 1.0 in JSON. Used on one Vert.x context. */
public final class CloudEvents {
    /** Most subscribers read the same few events, so these are written only once. */
    private static final int CACHED = 2_048;

    private final String source;
    private final LinkedHashMap<EventId, Text> recent = new LinkedHashMap<>();

    /** An event as one line of JSON. */
    public record Text(EventId id, String json) {}

    /** @param data is not declared as EventData, whose JSON would name the record */
    private record CloudEvent(String specversion, String id, String source, String type, String subject, Instant time,
            String datacontenttype, Object data) {}

    public CloudEvents(String cluster, String clusterUid) {
        source = "/swarms/" + cluster + "/" + clusterUid;
    }

    Text of(SwarmEvent event) {
        var text = recent.computeIfAbsent(event.id(), id -> new Text(id, write(event)));
        if (recent.size() > CACHED) {
            recent.pollFirstEntry();
        }
        return text;
    }

    private String write(SwarmEvent event) {
        try {
            return Json.MAPPER.writeValueAsString(new CloudEvent("1.0", event.id().toString(), source,
                    event.type().word(), event.subject(), Instant.ofEpochMilli(event.millis()), "application/json",
                    event.data()));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("no JSON for event " + event.id(), e);
        }
    }

    /** What a subscriber gets in place of the events that it has missed. */
    public static String resync(String reason) {
        return Json.MAPPER.createObjectNode().put("type", "swarm.resync").put("reason", reason).toString();
    }
}
