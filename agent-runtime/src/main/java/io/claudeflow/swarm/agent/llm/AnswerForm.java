package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.text.JsonText;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows a model what an answer looks like, as in {@code {"due": "YYYY-MM-DD", "total": number}}. Small models do not infer that from a schema: they
 * copy a date as the document has it, or answer with the schema itself. Pure.
 */
final class AnswerForm {
    private static final String LEAD = "\nDo not repeat the schema. Fill in this form: ";
    private static final String ON_DATES = " Convert each date to YYYY-MM-DD, with the year first.";
    /** Without this, a small model replaces a year of two digits by a recent one. */
    private static final String ON_DATES_OF_ITEMS = " Convert each date to YYYY-MM-DD. Take its year from the item, where it is often last and has "
            + "only two digits: for example, DD/MM/YY becomes 20YY-MM-DD.";
    /** A longer form would only take room, because a model that can answer such a schema needs none. */
    private static final int MAX_CHARS = 4_000;
    private static final Map<String, String> TEXTS = Map.of("date", "YYYY-MM-DD", "time", "hh:mm:ss+hh:mm",
            "date-time", "YYYY-MM-DDThh:mm:ss+hh:mm", "uri", "https://...");
    private static final LastSchema<String> FORM = new LastSchema<>(schema -> new AnswerForm(schema).of(schema, 0));

    private final JsonNode root;
    private int partsLeft = MAX_CHARS;

    private AnswerForm(JsonNode root) {
        this.root = root;
    }

    /** The line that follows the schema in a prompt, with the line break before it; empty if no short form describes the schema. */
    static String line(JsonNode schema, boolean forItem) {
        var onDates = forItem ? ON_DATES_OF_ITEMS : ON_DATES;
        var form = FORM.apply(schema);
        return form.length() <= MAX_CHARS && (form.startsWith("{\"") || form.startsWith("["))
                ? LEAD + form + (form.contains("YYYY-MM-DD\"") ? onDates : "")
                : "";
    }

    /** Returns a prompt as release 0.5.0 has written it. */
    static String removedFrom(String prompt) {
        int start = prompt.lastIndexOf(LEAD);
        if (start < 0) {
            return prompt;
        }
        int end = prompt.indexOf('\n', start + 1);
        return prompt.substring(0, start) + (end < 0 ? "" : prompt.substring(end));
    }

    private String of(JsonNode part, int depth) {
        if (depth > AnswerFormat.MAX_DEPTH || --partsLeft < 0) {
            return "...";
        }
        var target = ProviderSchemas.referenced(root, part);
        if (target.isPresent()) {
            return of(target.get(), depth + 1);
        }
        if (part.has("const")) {
            return part.get("const").toString();
        }
        if (part.has("enum")) {
            return either(part.path("enum").valueStream().map(JsonNode::toString));
        }
        var alternatives = part.has("anyOf") ? part.path("anyOf") : part.path("oneOf");
        if (!alternatives.isEmpty() && !part.has("properties")) {
            return either(alternatives.valueStream().map(one -> of(one, depth + 1)));
        }
        var types = part.path("type");
        return types.isArray()
                ? either(types.valueStream().map(type -> ofType(type.asText(), part, depth)))
                : ofType(types.asText(part.has("properties") ? "object" : ""), part, depth);
    }

    private String ofType(String type, JsonNode part, int depth) {
        return switch (type) {
            case "object" -> ofObject(part, depth);
            case "array" -> part.path("items").isObject() && !part.has("prefixItems")
                    ? "[" + of(part.path("items"), depth + 1) + ", ...]"
                    : "[...]";
            case "string" -> Optional.ofNullable(TEXTS.get(part.path("format").asText()))
                    .map(JsonText::quoted)
                    .orElse("string");
            case "boolean" -> "true or false";
            case "number", "integer", "null" -> type;
            default -> "...";
        };
    }

    /** Required fields come first, because Claude and llama.cpp enforce that order, and a model does not return to a field that it seems to have passed. */
    private String ofObject(JsonNode part, int depth) {
        var required = part.path("required").valueStream().map(JsonNode::asText).collect(Collectors.toSet());
        var fields = part.path("properties")
                .propertyStream()
                .sorted(Comparator.comparing(field -> !required.contains(field.getKey())))
                .map(field -> JsonText.quoted(field.getKey()) + ": " + of(field.getValue(), depth + 1))
                .collect(Collectors.joining(", "));
        return "{" + (fields.isEmpty() ? "..." : fields) + "}";
    }

    private static String either(Stream<String> forms) {
        return forms.distinct().collect(Collectors.joining(" or "));
    }
}
