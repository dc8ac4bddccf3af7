package io.claudeflow.swarm.jobs.table.layout;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.documents.source.CheckWarning;
import io.claudeflow.swarm.documents.source.PictureReading;
import io.claudeflow.swarm.documents.source.Readings;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.jobs.table.answers.SchemaFields;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What a person may type into a cell of a table. Unlike a workbook, a form can refuse a value of the wrong type at once. */
public final class CellInput {
    private final JsonNode root;
    private final String name;
    /** The JSON pointer of the value, with a star in place of each index. */
    private final String path;
    private final JsonNode present;
    private final AnswerSchema schema;

    /**
     * @param root the schema of the answer; a missing node if there is none
     * @param pointer the JSON pointer of the cell's value in the answer
     */
    public CellInput(JsonNode root, JsonNode answer, String pointer) {
        this.root = root;
        name = CheckWarning.name(pointer);
        var steps = JsonPointer.empty();
        var part = AnswerSchema.of(root);
        var value = answer;
        for (var rest = JsonPointer.compile(pointer); !rest.matches(); rest = rest.tail()) {
            var field = rest.getMatchingProperty();
            steps = steps.appendProperty(value.isArray() ? "*" : field);
            part = value.isArray() ? part.element() : part.field(field);
            value = value.isArray() ? value.path(rest.getMatchingIndex()) : value.path(field);
        }
        path = steps.toString();
        schema = part;
        present = value.isMissingNode() ? NullNode.getInstance() : value;
    }

    /** Returns the value as a person would type it. */
    public String text() {
        return present.isContainerNode() ? Answers.text(present) : present.asText("");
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

    /** An empty text is null. The text of the present value is that value, even if it does not fit. Throws Invalid, with the name of the field. */
    public JsonNode read(String typed) {
        var text = TextNode.valueOf(typed);
        var ambiguous = typed.strip().matches("-?[0-9]+[,/-][0-9/-]+") ? ", or can be read in two ways" : "";
        return typed.equals(text())
                ? present
                : new SchemaFields(root).convert(path, text, present)
                        .orElseThrow(() -> new SwarmException(ErrorCode.INVALID, Answers.brief(text)
                                + " does not fit the field " + name + ambiguous + "; type " + expected()));
    }

    /**
     * Returns the values of the field's type that a range of a document's line may mean. A number or a date may reach beyond the range. The date
     * 03/04/2030 gives two values, and a word without digits gives no number.
     */
    public List<String> readings(String line, int start, int end) {
        Predicate<Readings.Reading<?>> overlaps = one -> one.start() < end && one.end() > start;
        var readings = switch (type()) {
            case "date" ->
                Readings.of(line, true).dates().stream().filter(overlaps).map(one -> one.value().toString());
            case "number", "integer" -> Stream.concat(numbers(line, overlaps), numbersOfWords(line, start, end));
            default -> Stream.of(line.substring(start, end).strip());
        };
        return readings.distinct().toList();
    }

    /** A blank may separate thousands or two columns, so the words of the range are also read without their neighbours. */
    private static Stream<String> numbersOfWords(String line, int start, int end) {
        int next = line.indexOf(' ', end);
        int first = line.lastIndexOf(' ', start) + 1;
        return numbers(line.substring(Math.min(first, end), next < 0 ? line.length() : next),
                one -> first + one.start() < end && first + one.end() > start);
    }

    private static Stream<String> numbers(String text, Predicate<Readings.Reading<?>> isWanted) {
        return Readings.of(text, false)
                .numbers()
                .stream()
                .filter(isWanted)
                .map(one -> asWritten(one.value(), text.substring(one.start(), one.end())));
    }

    private static String asWritten(BigDecimal number, String written) {
        return (Readings.hasCents(written) && number.scale() < 2 ? number.setScale(2) : number).toPlainString();
    }

    /**
     * Returns the one value that a similar document, a picture or a rule suggests in place of a value to check.
     *
     * @param facts as {@code ValueSource} has them
     */
    public Optional<String> proposal(JsonNode facts) {
        return Optional.ofNullable(facts.path("proposal").asText(null))
                .or(() -> Optional.of(PictureReading.quotedIn(facts.path("doubt").asText())
                        .stream()
                        .flatMap(written -> readings(written, 0, written.length()).stream())
                        .distinct()
                        .toList())
                        .filter(values -> values.size() == 1)
                        .map(List::getFirst))
                .or(() -> Optional.ofNullable(facts.path("computed").textValue()))
                .filter(_ -> !facts.path("found").asBoolean());
    }
}
