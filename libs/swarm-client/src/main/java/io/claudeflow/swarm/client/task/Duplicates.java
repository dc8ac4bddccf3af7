package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The documents of a task that are no items, because an item has the same bytes. Each of them gets a row with the answer of that item. A SwarmTask keeps
 * them in an annotation, which is a stored format: a JSON object with the names of each item's duplicates.
 *
 * @param originals the item of each duplicate
 */
public record Duplicates(NavigableMap<String, String> originals) {
    public static final Duplicates NONE = new Duplicates(new TreeMap<>());
    private static final String ANNOTATION = "swarm.claudeflow.io/duplicates";
    /** All annotations of an object may have 256 KiB. */
    public static final int MAX_BYTES = 192 << 10;

    /** Splits the names of equal documents into groups that each fit the annotation of one task. */
    public static List<List<String>> fitting(List<String> names) {
        var groups = new ArrayList<List<String>>();
        long bytes = MAX_BYTES;
        for (var name : names) {
            if (bytes + storedBytes(name) > MAX_BYTES) {
                groups.add(new ArrayList<>());
                bytes = 0;
            }
            bytes += storedBytes(name);
            groups.getLast().add(name);
        }
        return groups;
    }

    /** How much of the annotation a name takes at most. */
    public static int storedBytes(String name) {
        return Json.bytes(TextNode.valueOf(name)).length + ":[],".length();
    }

    public static Duplicates of(@Nullable KubeObject task) {
        var stored = task == null ? null : task.map("metadata.annotations").get(ANNOTATION);
        if (stored == null) {
            return NONE;
        }
        try {
            var originals = new TreeMap<String, String>();
            Json.read(stored.getBytes(StandardCharsets.UTF_8))
                    .forEachEntry((item, names) -> names.forEach(name -> originals.put(name.asText(), item)));
            return new Duplicates(originals);
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID,
                    "the annotation " + ANNOTATION + " of the task is not JSON; remove it, or run the command again",
                    e);
        }
    }

    public Map<String, String> annotations() {
        var names = JsonNodeFactory.instance.objectNode();
        originals.forEach((name, item) -> names.withArrayProperty(item).add(name));
        return originals.isEmpty() ? Map.of() : Map.of(ANNOTATION, names.toString());
    }

    /** Returns the item that answers for a document. */
    public String item(String document) {
        return originals.getOrDefault(document, document);
    }

    /** Adds a run for each duplicate whose item is among the runs, in the order of the names. It has that item in {@code duplicateOf}. */
    public List<JsonNode> addTo(List<JsonNode> runs) {
        var byItem = new HashMap<String, JsonNode>();
        runs.forEach(run -> byItem.put(run.path("item").asText(), run));
        var added = new TreeMap<String, JsonNode>();
        originals.forEach((name, item) -> {
            if (byItem.get(item) instanceof ObjectNode original && !byItem.containsKey(name)) {
                var run = original.deepCopy().put("item", name).put("duplicateOf", item);
                added.put(name, run.without(List.of("agent", "duration")));
            }
        });
        var all = new ArrayList<JsonNode>();
        for (var run : runs) {
            var before = added.headMap(run.path("item").asText());
            all.addAll(before.values());
            before.clear();
            all.add(run);
        }
        all.addAll(added.values());
        return all;
    }
}
