package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.documents.source.Lookup;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Rewrites JSON Schemas into the subsets that providers accept. The agent still validates against the original. */
public final class ProviderSchemas {
    /** Anthropic or OpenAI refuses a tool whose schema has one of these at its top. */
    private static final List<String> REFUSED_AT_TOP = List.of("anyOf", "oneOf", "allOf", "not", "enum", "$ref");
    private static final String ORIGINAL = "originalArguments";

    /** The keys of these keywords are names, and their values are schemas. */
    private static final Set<String> NAMED_SCHEMAS = Set.of("properties", "patternProperties", "$defs", "definitions",
            "dependentSchemas");
    private static final Set<String> LITERALS = Set.of("const", "enum", "default", "examples");
    private static final Set<String> LIMITS = Set.of("format", "pattern", "minLength", "maxLength", "minimum",
            "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf", "minItems", "maxItems", "uniqueItems",
            "minProperties", "maxProperties");

    private ProviderSchemas() {}

    /** Returns a copy that allows the same answers. Some providers refuse a keyword that they do not know. */
    public static JsonNode withoutSourceKeyword(JsonNode schema) {
        return changed(schema, part -> part.remove(Lookup.KEYWORD));
    }

    /** Returns a copy without the keywords that a server would enforce by changing a value. See {@link AnswerFormat}. */
    static JsonNode withoutLimits(JsonNode schema) {
        return changed(schema, part -> part.remove(LIMITS));
    }

    /** Returns a copy in which the schema and each schema inside it have had that change. Literal values, such as those of {@code enum}, stay. */
    public static JsonNode changed(JsonNode schema, Consumer<ObjectNode> change) {
        JsonNode copy = schema.deepCopy();
        apply(copy, change);
        return copy;
    }

    private static void apply(JsonNode part, Consumer<ObjectNode> change) {
        if (part instanceof ObjectNode schema) {
            change.accept(schema);
            schema.forEachEntry((keyword, value) -> {
                if (NAMED_SCHEMAS.contains(keyword) || value.isArray() && !LITERALS.contains(keyword)) {
                    value.forEach(inner -> apply(inner, change));
                } else if (!LITERALS.contains(keyword)) {
                    apply(value, change);
                }
            });
        }
    }

    /** An object with the properties of all alternatives. Its description has the rules that this cannot express. */
    static JsonNode ofTool(JsonNode schema) {
        var flat = schema instanceof ObjectNode given ? given.deepCopy() : JsonNodeFactory.instance.objectNode();
        var rules = flat.deepCopy().retain(REFUSED_AT_TOP);
        flat.put("type", "object").remove(REFUSED_AT_TOP);
        var properties = flat.get("properties") instanceof ObjectNode own ? own : flat.putObject("properties");
        if (rules.isEmpty()) {
            return flat;
        }
        var required = merge(schema, schema, properties, new HashSet<>());
        if (!required.isEmpty()) {
            required.forEach(flat.putArray("required")::add);
        }
        flat.put("description",
                (schema.path("description").asText("") + " The arguments also have to fit: " + rules).strip());
        for (var holder : flat.findParents("$ref")) {
            var target = holder.path("$ref").asText();
            if (target.matches("#/(anyOf|oneOf|allOf)/.*")) {
                ((ObjectNode) holder).put("$ref", "#/$defs/" + ORIGINAL + target.substring(1));
                flat.withObjectProperty("$defs").set(ORIGINAL, redirected(rules));
            }
        }
        return flat;
    }

    private static JsonNode redirected(ObjectNode rules) {
        return JsonValues
                .parse(rules.toString().replaceAll("\"#/(anyOf|oneOf|allOf)/", "\"#/\\$defs/" + ORIGINAL + "/$1/"))
                .orElseThrow();
    }

    /**
     * Adds the properties of a part of the schema. Returns the names that it requires in every alternative.
     *
     * @param open the parts that contain this one, to which it may refer
     */
    private static Set<String> merge(JsonNode root, JsonNode part, ObjectNode properties, Set<JsonNode> open) {
        var required = new LinkedHashSet<String>();
        if (!open.add(part)) {
            return required;
        }
        part.path("required").forEach(name -> required.add(name.asText()));
        part.path("properties").forEachEntry((name, property) -> {
            var known = properties.path(name);
            if (known.isMissingNode()) {
                properties.set(name, property.deepCopy());
            } else if (!known.equals(property) && !root.path("properties").has(name)) {
                var alternatives = known.size() == 1 && known.has("anyOf")
                        ? known.path("anyOf").valueStream()
                        : Stream.of(known);
                properties.putObject(name)
                        .putArray("anyOf")
                        .addAll(Stream.concat(alternatives, Stream.of(property.<JsonNode>deepCopy()))
                                .distinct()
                                .toList());
            }
        });
        Stream.concat(part.path("allOf").valueStream(), referenced(root, part).stream())
                .forEach(each -> required.addAll(merge(root, each, properties, open)));
        for (var keyword : List.of("anyOf", "oneOf")) {
            var each = part.path(keyword).valueStream().map(one -> merge(root, one, properties, open)).toList();
            each.stream()
                    .flatMap(Set::stream)
                    .filter(name -> each.stream().allMatch(names -> names.contains(name)))
                    .forEach(required::add);
        }
        open.remove(part);
        return required;
    }

    static Optional<JsonNode> referenced(JsonNode root, JsonNode part) {
        var target = part.path("$ref").asText();
        return target.equals("#") || target.startsWith("#/")
                ? Optional.of(root.at(target.substring(1)))
                : Optional.empty();
    }
}
