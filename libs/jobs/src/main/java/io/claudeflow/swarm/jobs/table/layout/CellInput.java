package io.claudeflow.swarm.jobs.table.layout;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.jobs.table.answers.SchemaFields;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.table.JsonCells.Cell;
import java.util.List;
import java.util.Locale;

/** What a person may type into a cell of a table. Unlike a workbook, a form can refuse a value of the wrong type at once. */
public final class CellInput {
    private final JsonNode root;
    private final String path;
    private final JsonNode present;
    private final AnswerSchema schema;

    /** @param path the JSON pointer of the cell's column, with a star in place of each index */
    public CellInput(ItemResults results, int run, String path, Cell cell) {
        this.path = path;
        root = results.schemas()
                .getOrDefault(results.runs().get(run).path("subtask").asText(), MissingNode.getInstance());
        present = Answers.of(cell);
        var part = AnswerSchema.of(root);
        for (var rest = JsonPointer.compile(path); !rest.matches(); rest = rest.tail()) {
            part = rest.getMatchingProperty().equals("*") ? part.element() : part.field(rest.getMatchingProperty());
        }
        schema = part;
    }

    /** Returns the allowed values; empty if the field takes any value of its type. */
    public List<String> choices() {
        var named = schema.alternatives()
                .stream()
                .flatMap(one -> one.path("enum").valueStream())
                .filter(choice -> choice.isValueNode() && !choice.isNull())
                .map(JsonNode::asText)
                .distinct()
                .toList();
        return named.isEmpty() && type().equals("boolean") ? List.of("true", "false") : named;
    }

    /** Returns "date", or a type of JSON Schema. If several types are allowed, the type of the present value is preferred. */
    public String type() {
        var own = present.isNull() ? "string" : present.getNodeType().name().toLowerCase(Locale.ROOT);
        var types = schema.types().stream().filter(type -> !type.equals("null")).toList();
        return schema.isDate() ? "date" : types.isEmpty() || types.contains(own) ? own : types.getFirst();
    }

    /** Completes the sentence "Type …". */
    public String expected() {
        if (!choices().isEmpty()) {
            return "one of " + String.join(", ", choices());
        }
        return switch (type()) {
            case "date" -> "a date such as 2030-01-31";
            case "number" -> "a number such as 1234.50";
            case "integer" -> "a whole number such as 1234";
            case "array" -> "a JSON array";
            case "object" -> "a JSON object";
            default -> "a text";
        };
    }

    /** An empty text is null. Throws Invalid, with the name of the field. */
    public JsonNode read(String field, String typed) {
        var text = TextNode.valueOf(typed);
        var ambiguous = typed.strip().matches("-?[0-9]+[,/-][0-9/-]+") ? ", or can be read in two ways" : "";
        return new SchemaFields(root).convert(path, text, present)
                .orElseThrow(() -> new SwarmException(ErrorCode.INVALID,
                        Answers.brief(text) + " does not fit the field " + field + ambiguous + "; type " + expected()));
    }
}
