package io.claudeflow.swarm.jobs.table.answers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What the JSON Schema of the answers says about one of their parts.
 *
 * @param alternatives the schemas that may apply to that part, with local references followed; empty if nothing is known
 */
public record AnswerSchema(JsonNode root, List<JsonNode> alternatives) {
    /**
     * The title of a schema whose columns are in the order of its {@code required}. The order of its properties cannot serve, because Kubernetes
     * sorts them.
     */
    public static final String ORDERED_TITLE = "Ordered columns";
    /** The title of the schema of {@link #ofRecords}. */
    public static final String RECORDS_TITLE = "Records of one file";
    /** This text is part of the key of each kept answer, so a change makes users pay again. */
    private static final String RECORDS_DESCRIPTION = "One element for each record in the item, such as an invoice, in their order. A record may have several pages.";
    /** The only field of an answer that lists records. */
    public static final String RECORDS = "records";
    /** Returns the schema of an answer that lists the records of one file. The table gives each record a row, as if it were a whole answer. */
    public static ObjectNode ofRecords(JsonNode record) {
        var schema = JsonNodeFactory.instance.objectNode()
                .put("title", RECORDS_TITLE)
                .put("type", "object")
                .put("additionalProperties", false);
        schema.putArray("required").add(RECORDS);
        JsonNode element = record.deepCopy();
        for (var holder : element.findParents("$ref")) {
            var reference = holder.path("$ref").asText();
            if (reference.matches("#(/(?!\\$defs/|definitions/).*)?")) {
                ((ObjectNode) holder).put("$ref", "#/properties/" + RECORDS + "/items" + reference.substring(1));
            }
        }
        schema.putObject("properties")
                .putObject(RECORDS)
                .put("type", "array")
                .put("description", RECORDS_DESCRIPTION)
                .set("items", element);
        for (var keyword : List.of("$schema", "$id", "$defs", "definitions")) {
            if (element.has(keyword)) {
                schema.set(keyword, ((ObjectNode) element).remove(keyword));
            }
        }
        return schema;
    }

    public static AnswerSchema of(JsonNode root) {
        var alternatives = new ArrayList<JsonNode>();
        collect(root, root, alternatives);
        return new AnswerSchema(root, alternatives);
    }

    private AnswerSchema inner(UnaryOperator<JsonNode> part) {
        var found = new ArrayList<JsonNode>();
        alternatives.forEach(schema -> collect(root, part.apply(schema), found));
        return new AnswerSchema(root, found);
    }

    private static void collect(JsonNode root, JsonNode schema, List<JsonNode> found) {
        if (!schema.isObject() || found.contains(schema)) {
            return;
        }
        found.add(schema);
        var reference = schema.path("$ref").asText();
        if (reference.equals("#") || reference.startsWith("#/")) {
            collect(root, root.at(reference.substring(1)), found);
        }
        for (var keyword : List.of("anyOf", "oneOf", "allOf")) {
            schema.path(keyword).forEach(part -> collect(root, part, found));
        }
    }

    public AnswerSchema field(String name) {
        return inner(schema -> schema.path("properties").path(name));
    }

    public AnswerSchema element() {
        return inner(schema -> schema.path("items"));
    }

    public List<String> fields() {
        return values("properties").flatMap(JsonNode::propertyStream).map(Map.Entry::getKey).distinct().toList();
    }

    /** The fields in the order of their columns; empty if the answers decide that. */
    public List<String> columnOrder() {
        return has("title", ORDERED_TITLE)
                ? values("required").flatMap(JsonNode::valueStream).map(JsonNode::asText).toList()
                : List.of();
    }

    /** Whether this is a schema that {@link #ofRecords} has made. */
    public boolean hasRecords() {
        return has("title", RECORDS_TITLE);
    }

    /** Whether the schema says that the value may be an array. */
    public boolean describesArray() {
        return values("items").findAny().isPresent() || types().contains("array");
    }

    public boolean isDate() {
        return has("format", "date");
    }

    /** Whether the schema names this type, or names no type at all. */
    public boolean allows(String type) {
        var types = types();
        return types.isEmpty() || types.contains(type);
    }

    public List<String> types() {
        return values("type").flatMap(named -> named.isArray() ? named.valueStream() : Stream.of(named))
                .map(JsonNode::asText)
                .toList();
    }

    /** It is called for each cell of a table, where a stream would take much of the time. */
    private boolean has(String keyword, String value) {
        for (var schema : alternatives) {
            if (schema.path(keyword).asText().equals(value)) {
                return true;
            }
        }
        return false;
    }

    private Stream<JsonNode> values(String keyword) {
        return alternatives.stream().filter(schema -> schema.has(keyword)).map(schema -> schema.path(keyword));
    }
}
