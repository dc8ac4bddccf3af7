package io.claudeflow.swarm.client.service;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;

/** Reads server-sent events, and remembers the last id from one connection to the next. */
public final class EventReader {
    private final BiPredicate<String, JsonNode> each;
    private String last;

    /** @param each gets the name of an event, which may be empty, and its data; returns whether to continue */
    public EventReader(BiPredicate<String, JsonNode> each) {
        this("", each);
    }

    /** @param last the id after which to begin */
    EventReader(String last, BiPredicate<String, JsonNode> each) {
        this.last = last;
        this.each = each;
    }

    String last() {
        return last;
    }

    /** Reads one response; false: the connection was lost before its end. */
    boolean read(ServiceClient service, String path) {
        var fields = new HashMap<String, String>();
        try (var lines = service.lines(path, Map.of("Last-Event-ID", last))) {
            for (var line : (Iterable<String>) lines::iterator) {
                var field = line.split(": ", 2);
                if (field.length == 2) {
                    fields.put(field[0], field[1]);
                } else if (line.isEmpty() && !dispatch(fields)) {
                    break;
                }
            }
            return true;
        } catch (UncheckedIOException e) {
            return false;
        }
    }

    /** An event counts only at the empty line after it, so one that a lost connection has cut off is read again. */
    private boolean dispatch(Map<String, String> fields) {
        last = fields.getOrDefault("id", last);
        var data = fields.get("data");
        var name = fields.getOrDefault("event", "");
        fields.clear();
        return data == null
                || each.test(name, ServiceClient.json("the service", data.getBytes(StandardCharsets.UTF_8)));
    }
}
