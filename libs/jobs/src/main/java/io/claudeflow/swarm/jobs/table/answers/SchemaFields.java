package io.claudeflow.swarm.jobs.table.answers;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.corrections.Fields;
import io.claudeflow.swarm.jobs.corrections.TypedText;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The fields of a schema, to whose types the values of a person are converted. */
public final class SchemaFields implements Fields {
    private final AnswerSchema root;
    private final Map<String, Field> byPath = new HashMap<>();

    /** @param choices empty: any value is allowed */
    private record Field(boolean named, List<String> types, boolean date, List<JsonNode> choices) {}

    /** @param schema a missing node if the answers have none */
    public SchemaFields(JsonNode schema) {
        root = AnswerSchema.of(schema);
    }

    private Field field(String path) {
        return byPath.computeIfAbsent(path, _ -> {
            var schema = root;
            for (var rest = JsonPointer.compile(path); !rest.matches(); rest = rest.tail()) {
                var name = rest.getMatchingProperty();
                schema = name.equals("*") ? schema.element() : schema.field(name);
            }
            return new Field(!schema.alternatives().isEmpty(), schema.types(), schema.isDate(),
                    schema.alternatives().stream().flatMap(one -> one.path("enum").valueStream()).toList());
        });
    }

    @Override
    public boolean has(String path) {
        return field(path).named();
    }

    @Override
    public Optional<JsonNode> convert(String path, JsonNode value, JsonNode present) {
        var field = field(path);
        if (value.isNull() || value.isTextual() && value.asText().isBlank() && !Answers.same(value, present)) {
            return Optional.of(NullNode.getInstance());
        } else if (field.choices().stream().anyMatch(choice -> Answers.same(choice, value))) {
            return Optional.of(value);
        } else if (!field.choices().isEmpty()) {
            var like = field.choices()
                    .stream()
                    .filter(choice -> choice.asText().equalsIgnoreCase(value.asText().strip()))
                    .toList();
            return like.size() == 1 ? Optional.of(like.getFirst()) : Optional.empty();
        } else if (field.date()) {
            return TypedText.date(value.asText()).map(TextNode::valueOf);
        } else if (field.types().isEmpty()) {
            return as(type(present), value).or(() -> Optional.of(value));
        } else if (field.types().contains(type(value))
                && !(value.isTextual() && field.types().contains(type(present)))) {
            return Optional.of(value);
        }
        // A value from the command line is always a text. If the schema allows several types, the type of the model's value is tried first.
        return Optional.of(type(present))
                .filter(field.types()::contains)
                .flatMap(type -> as(type, value))
                .or(() -> field.types().stream().flatMap(type -> as(type, value).stream()).findFirst());
    }

    private static String type(JsonNode value) {
        return value.getNodeType().name().toLowerCase(Locale.ROOT);
    }

    private static Optional<JsonNode> as(String type, JsonNode value) {
        if (type.equals(type(value))) {
            return Optional.of(value);
        } else if (value.isContainerNode()) {
            return Optional.empty();
        }
        var text = value.asText();
        return switch (type) {
            case "string" -> Optional.of(TextNode.valueOf(text));
            case "number" -> TypedText.number(text).map(Answers::read).filter(JsonNode::isNumber);
            case "integer" ->
                as("number", value).filter(number -> number.decimalValue().stripTrailingZeros().scale() <= 0)
                        .map(number -> Answers.read(number.asText().replaceFirst("\\.0+$", "")));
            case "boolean" -> TypedText.truth(text).map(BooleanNode::valueOf);
            case "array", "object" -> Optional.of(Answers.read(text)).filter(json -> type(json).equals(type));
            default -> Optional.empty();
        };
    }
}
