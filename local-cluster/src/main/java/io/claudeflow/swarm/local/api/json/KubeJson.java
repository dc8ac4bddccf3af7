package io.claudeflow.swarm.local.api.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Reads, writes and compares Kubernetes objects as JSON trees. */
public final class KubeJson {
    /** Go's limit for nested JSON is 10,000; real objects stay far below this one. */
    private static final int MAX_DEPTH = 500;

    public static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .build()).build();

    /** Compares numbers by value, because equal numbers may be stored in different node types (1, 1L, 1.0). */
    private static final Comparator<JsonNode> BY_VALUE = (a, b) -> {
        if (a.isNumber() && b.isNumber()) {
            return a.isIntegralNumber() && b.isIntegralNumber()
                    ? Long.compare(a.longValue(), b.longValue())
                    : Double.compare(a.doubleValue(), b.doubleValue());
        }
        return a.equals(b) ? 0 : 1;
    };

    private KubeJson() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    public static byte[] bytes(JsonNode node) {
        try {
            return MAPPER.writeValueAsBytes(node);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Compact JSON. */
    public static String text(JsonNode node) {
        return node.toString();
    }

    /** Compact JSON with sorted fields, as Go writes maps. */
    public static String sorted(JsonNode node) {
        try {
            return MAPPER.writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED).writeValueAsString(node);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses JSON that is known to be valid. */
    public static JsonNode parse(String json) {
        try {
            return MAPPER.readTree(json);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The JSON object in a file beside that class. */
    public static ObjectNode resource(Class<?> owner, String name) {
        try (var in = Objects.requireNonNull(owner.getResourceAsStream(name), name)) {
            return (ObjectNode) MAPPER.readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether two trees are equal, regardless of the node types of their numbers. */
    public static boolean same(JsonNode a, JsonNode b) {
        return a == b || a.equals(BY_VALUE, b);
    }

    /** The value at that path, or a missing node. */
    public static JsonNode at(JsonNode node, String... path) {
        var at = node;
        for (var field : path) {
            at = at.path(field);
        }
        return at;
    }

    /** The string at that path, or empty when there is none. */
    public static String string(JsonNode node, String... path) {
        var at = at(node, path);
        return at.isTextual() ? at.textValue() : "";
    }

    /** The strings of a list; empty when there is no list. */
    public static List<String> strings(JsonNode list) {
        var out = new ArrayList<String>(list.size());
        list.forEach(item -> out.add(item.asText()));
        return out;
    }

    public static ArrayNode arrayOf(Iterable<String> texts) {
        var out = array();
        texts.forEach(out::add);
        return out;
    }

    /** The object in that field, created when it is missing. */
    public static ObjectNode child(ObjectNode parent, String field) {
        return parent.get(field) instanceof ObjectNode child ? child : parent.putObject(field);
    }

    /** Sets the field if it is missing. */
    public static void setDefault(ObjectNode parent, String field, String value) {
        if (string(parent, field).isEmpty()) {
            parent.put(field, value);
        }
    }

    public static void setDefault(ObjectNode parent, String field, int value) {
        if (!parent.hasNonNull(field)) {
            parent.put(field, value);
        }
    }
}
