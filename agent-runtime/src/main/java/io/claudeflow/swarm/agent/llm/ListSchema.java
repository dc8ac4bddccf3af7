package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Divides the schema of an answer into its lists, to which each part of a document adds elements, and its other fields. Pure. */
public final class ListSchema {
    private static final List<String> DEFINITIONS = List.of("$schema", "$id", "$defs", "definitions");
    private static final List<String> ALTERNATIVES = List.of("anyOf", "oneOf", "allOf");
    /** These hold for a whole answer, and not for that on a part. */
    private static final List<String> LIMITS = List.of("minItems", "maxItems", "uniqueItems", "contains",
            "minContains", "maxContains", "minProperties");
    /** Definitions that refer to each other can describe exponentially many fields. Deeper ones count as one value. */
    private static final int MAX_DEPTH = 8;

    private final JsonNode root;
    private final List<Field> fields = new ArrayList<>();

    /**
     * A list that is in no other list, or a value beside such lists.
     *
     * @param schema without the reference or the alternative of null around it
     */
    record Field(JsonPointer pointer, JsonNode schema, boolean list, boolean nullable) {}

    public ListSchema(JsonNode root) {
        this.root = root;
        collect(root, JsonPointer.empty(), List.of());
    }

    JsonNode whole() {
        return root;
    }

    public boolean hasLists() {
        return fields.stream().anyMatch(Field::list);
    }

    /** In the order of the schema. */
    List<Field> fields() {
        return fields;
    }

    List<Field> lists() {
        return fields.stream().filter(Field::list).toList();
    }

    /** Whether the elements of the list are objects. */
    boolean hasRecords(Field list) {
        return resolved(list.schema().path("items")).has("properties");
    }

    /** @param outer the schemas around this one, to which it may refer */
    private void collect(JsonNode declared, JsonPointer pointer, List<JsonNode> outer) {
        var schema = resolved(declared);
        if (!isList(schema) && holdsList(schema, outer)) {
            schema.path("properties")
                    .forEachEntry(
                            (name, property) -> collect(property, pointer.appendProperty(name), with(outer, schema)));
        } else {
            fields.add(new Field(pointer, schema, isList(schema), allowsNull(declared)));
        }
    }

    /** Follows references, and alternatives of which only one is not null. */
    private JsonNode resolved(JsonNode declared) {
        return chain(declared).getLast();
    }

    private List<JsonNode> chain(JsonNode declared) {
        var chain = new ArrayList<>(List.of(declared));
        while (chain.size() <= MAX_DEPTH && !chain.getLast().has("properties") && !chain.getLast().has("items")) {
            var target = ProviderSchemas.referenced(root, chain.getLast());
            var others = alternatives(chain.getLast()).filter(one -> !one.path("type").asText().equals("null"))
                    .toList();
            if (target.isPresent()) {
                chain.add(target.get());
            } else if (others.size() == 1) {
                chain.add(others.getFirst());
            } else {
                break;
            }
        }
        return chain;
    }

    private static Stream<JsonNode> alternatives(JsonNode schema) {
        return ALTERNATIVES.stream().flatMap(keyword -> schema.path(keyword).valueStream());
    }

    private boolean allowsNull(JsonNode declared) {
        return chain(declared).stream()
                .flatMap(schema -> Stream.concat(Stream.of(schema), alternatives(schema)))
                .anyMatch(schema -> hasType(schema, "null"));
    }

    private static boolean hasType(JsonNode schema, String type) {
        return Stream.concat(Stream.of(schema.path("type")), schema.path("type").valueStream())
                .anyMatch(one -> one.asText().equals(type));
    }

    /** A tuple is one value. */
    private static boolean isList(JsonNode schema) {
        return (hasType(schema, "array") || schema.has("items")) && !schema.has("prefixItems")
                && !schema.path("items").isArray();
    }

    private static List<JsonNode> with(List<JsonNode> outer, JsonNode schema) {
        return Stream.concat(outer.stream(), Stream.of(schema)).toList();
    }

    /** A map is one value, because its names are not known. So is an object inside one of its own kind. */
    private boolean holdsList(JsonNode schema, List<JsonNode> outer) {
        Set<JsonNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        seen.addAll(outer);
        return !seen.contains(schema) && outer.size() < MAX_DEPTH && holdsList(schema, outer.size(), seen);
    }

    private boolean holdsList(JsonNode schema, int depth, Set<JsonNode> seen) {
        return isList(schema) || depth < MAX_DEPTH && seen.add(schema)
                && !schema.path("additionalProperties").isObject() && !schema.has("patternProperties")
                && schema.path("properties").valueStream().anyMatch(one -> holdsList(resolved(one), depth + 1, seen));
    }

    /** The schema for one part: a list may have any length, and a value beside a list may be null, because another part may have it. */
    JsonNode ofPart() {
        return withDefinitions(relaxed(root, List.of()));
    }

    private JsonNode relaxed(JsonNode declared, List<JsonNode> outer) {
        var schema = resolved(declared);
        if (!holdsList(schema, outer)) {
            return declared;
        }
        var inner = with(outer, schema);
        var copy = copyOf(declared).remove(LIMITS);
        if (schema.has("items")) {
            copy.set("items", relaxed(schema.path("items"), inner));
        }
        schema.path("properties").forEachEntry((name, property) -> {
            var part = relaxed(property, inner);
            boolean optional = !allowsNull(part) && (allowsNull(property) || !holdsList(resolved(property), inner));
            copy.withObjectProperty("properties").set(name, optional ? orNull(part) : part);
        });
        return copy;
    }

    private ObjectNode copyOf(JsonNode declared) {
        ObjectNode copy = resolved(declared).deepCopy();
        if (declared.has("description")) {
            copy.set("description", declared.path("description"));
        }
        return copy;
    }

    private static JsonNode orNull(JsonNode schema) {
        var either = JsonNodeFactory.instance.objectNode();
        either.putArray("anyOf").add(schema).addObject().put("type", "null");
        return either;
    }

    /** The schema of an answer that has only these fields. */
    JsonNode only(Collection<Field> wanted) {
        return withDefinitions(only(root, JsonPointer.empty(), wanted));
    }

    private JsonNode only(JsonNode declared, JsonPointer pointer, Collection<Field> wanted) {
        if (wanted.stream().anyMatch(field -> field.pointer().equals(pointer))) {
            return declared;
        }
        var schema = resolved(declared);
        var copy = copyOf(declared).remove(LIMITS);
        var properties = copy.putObject("properties");
        schema.path("properties").forEachEntry((name, property) -> {
            var inner = pointer.appendProperty(name);
            if (wanted.stream().anyMatch(field -> (field.pointer() + "/").startsWith(inner + "/"))) {
                properties.set(name, only(property, inner, wanted));
            }
        });
        if (copy.has("required")) {
            copy.withArrayProperty("required").removeIf(name -> !properties.has(name.asText()));
        }
        return copy;
    }

    /** The schema of an object whose only field has an answer of this schema. */
    ListSchema inObject(String name) {
        var object = JsonNodeFactory.instance.objectNode().put("type", "object").put("additionalProperties", false);
        object.putArray("required").add(name);
        object.putObject("properties").set(name, root.<ObjectNode>deepCopy().remove(DEFINITIONS));
        return new ListSchema(withDefinitions(object));
    }

    /** A reference to anything but a definition gets one, because its target may have changed or be gone. */
    private JsonNode withDefinitions(JsonNode schema) {
        ObjectNode copy = schema.deepCopy();
        DEFINITIONS.stream().filter(root::has).forEach(keyword -> copy.set(keyword, root.path(keyword).deepCopy()));
        if (copy.findValues("$ref").stream().anyMatch(ListSchema::isIntoRoot)) {
            copy.withObjectProperty("$defs").set("wholeAnswer", root.<ObjectNode>deepCopy().remove(DEFINITIONS));
            redirect(copy);
        }
        return copy;
    }

    private static boolean isIntoRoot(JsonNode reference) {
        return reference.asText().matches("#(/(?!\\$defs/|definitions/).*)?");
    }

    private static void redirect(JsonNode part) {
        if (part instanceof ObjectNode schema && isIntoRoot(schema.path("$ref"))) {
            schema.put("$ref", "#/$defs/wholeAnswer" + schema.path("$ref").asText().substring(1));
        }
        part.forEach(ListSchema::redirect);
    }
}
