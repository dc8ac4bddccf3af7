package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Derives a response format from the schema of an answer. Pure.
 *
 * <p>A server enforces a format token by token, so a limit in it would change a value without a trace: {@code maxItems} ends a list early,
 * {@code maxLength} cuts a name, and {@code format} turns 25/12/2018 into 2512-12-18. A format therefore has only the names, the types and the choices.
 * The agent validates the answer against the whole schema.
 */
final class AnswerFormat {
    /** A schema that nests deeper is taken for a recursive one. */
    static final int MAX_DEPTH = 12;
    /** References are replaced by their targets, which can multiply the size of a schema. */
    private static final int MAX_PARTS = 5_000;
    private static final Map<OpenObjects, LastSchema<Optional<JsonNode>>> FORMATS = new ConcurrentHashMap<>();

    private final JsonNode root;
    private final OpenObjects openObjects;
    private int partsLeft = MAX_PARTS;

    /** What becomes of an object whose schema allows more fields than it names. */
    enum OpenObjects {
        /** The format says so, because llama.cpp and Ollama would otherwise close it. */
        STAY_OPEN,
        /** The schema has no format. Claude takes only closed objects. */
        PREVENT_FORMAT,
        /** The format allows only the named fields, unless the schema asks for others explicitly. */
        ARE_CLOSED
    }

    private AnswerFormat(JsonNode root, OpenObjects openObjects) {
        this.root = root;
        this.openObjects = openObjects;
    }

    /** Empty if providers would refuse the format or misread it, as for a map, a value of any type or a recursive type. */
    static Optional<JsonNode> of(JsonNode schema, OpenObjects openObjects) {
        return FORMATS.computeIfAbsent(openObjects, _ -> new LastSchema<>(given -> derive(given, openObjects)))
                .apply(schema);
    }

    private static Optional<JsonNode> derive(JsonNode schema, OpenObjects openObjects) {
        var format = JsonNodeFactory.instance.objectNode();
        return new AnswerFormat(schema, openObjects).copy(schema, format, 0) ? Optional.of(format) : Optional.empty();
    }

    private boolean copy(JsonNode part, ObjectNode format, int depth) {
        if (depth > MAX_DEPTH || --partsLeft < 0
                || Stream.of("allOf", "patternProperties", "prefixItems", "if", "dependentSchemas")
                        .anyMatch(part::has)) {
            return false;
        }
        if (part.path("description").isTextual()) {
            format.set("description", part.get("description"));
        }
        if (part.has("$ref")) {
            return !part.has("properties") && ProviderSchemas.referenced(root, part)
                    .filter(target -> copy(target, format, depth + 1))
                    .isPresent();
        }
        if (part.has("enum") || part.has("const")) {
            var keyword = part.has("enum") ? "enum" : "const";
            if (part.path("type").isTextual()) {
                format.set("type", part.get("type"));
            }
            format.set(keyword, part.get(keyword));
            return part.has("enum")
                    ? part.path("enum").valueStream().allMatch(JsonNode::isValueNode)
                    : part.path("const").isValueNode();
        }
        var alternatives = part.has("anyOf") ? part.path("anyOf") : part.path("oneOf");
        if (!alternatives.isEmpty()) {
            return !part.has("properties") && alternatives.valueStream()
                    .allMatch(one -> copy(one, format.withArrayProperty("anyOf").addObject(), depth + 1));
        }
        if (!part.has("type")) {
            return false;
        }
        format.set("type", part.get("type"));
        var types = part.path("type").toString();
        return (!types.contains("array") || copy(part.path("items"), format.putObject("items"), depth + 1))
                && (!types.contains("object") || copyObject(part, format, depth));
    }

    private boolean copyObject(JsonNode part, ObjectNode format, int depth) {
        var properties = part.path("properties");
        var others = part.path("additionalProperties");
        boolean open = others.asBoolean(true);
        if (properties.isEmpty() || others.isObject() || open && openObjects == OpenObjects.PREVENT_FORMAT
                || others.asBoolean() && openObjects == OpenObjects.ARE_CLOSED
                || !part.path("required").valueStream().allMatch(name -> properties.has(name.asText()))) {
            return false;
        }
        if (part.has("required")) {
            format.set("required", part.get("required"));
        }
        var copies = format.put("additionalProperties", open && openObjects == OpenObjects.STAY_OPEN)
                .putObject("properties");
        return properties.propertyStream()
                .allMatch(property -> copy(property.getValue(), copies.putObject(property.getKey()), depth + 1));
    }
}
