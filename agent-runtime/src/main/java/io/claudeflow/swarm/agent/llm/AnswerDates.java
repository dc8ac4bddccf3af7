package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts the dates that a model has copied in the document's notation, such as 25/12/2018, if they have only one reading. Asking the model to correct
 * them costs a call, in which a small model may invent another date. Pure.
 */
final class AnswerDates {
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d\\d?)([-./])(\\d\\d?)\\2(\\d{4})");
    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})([-./])(\\d\\d?)\\2(\\d\\d?)");
    private static final int MONTHS = 12;
    private static final LastSchema<Boolean> HAS_DATES = new LastSchema<>(
            schema -> schema.toString().contains("\"format\":\"date\""));

    private final JsonNode root;

    private AnswerDates(JsonNode root) {
        this.root = root;
    }

    /** Changes only the reply's text. The provider gets its own message back. */
    static Entry.Reply converted(Entry.Reply reply, JsonNode schema) {
        if (reply.incomplete() || !HAS_DATES.apply(schema)) {
            return reply;
        }
        return JsonValues.inAnswer(reply.text())
                .flatMap(answer -> Optional.of(new AnswerDates(schema).convert(answer.deepCopy(), List.of(schema)))
                        .filter(changed -> !changed.equals(answer)))
                .map(answer -> new Entry.Reply(reply.raw(), answer.toString(), reply.calls(), reply.tokens(),
                        reply.spent(), reply.prefix(), reply.flaw()))
                .orElse(reply);
    }

    private JsonNode convert(JsonNode value, List<JsonNode> schemas) {
        var forms = schemas.stream().flatMap(schema -> alternatives(schema, 0)).distinct().toList();
        if (value instanceof ObjectNode object) {
            object.properties()
                    .forEach(field -> field.setValue(convert(field.getValue(),
                            inner(forms, form -> form.path("properties").path(field.getKey())))));
        } else if (value instanceof ArrayNode array) {
            var elements = inner(forms, form -> form.path("items"));
            for (int at = 0; at < array.size(); at++) {
                array.set(at, convert(array.get(at), elements));
            }
        } else if (value.isTextual() && !forms.isEmpty() && forms.stream().allMatch(AnswerDates::isDate)) {
            return onlyReading(value.asText()).<JsonNode>map(date -> TextNode.valueOf(date.toString())).orElse(value);
        }
        return value;
    }

    private static List<JsonNode> inner(List<JsonNode> forms, Function<JsonNode, JsonNode> step) {
        return forms.stream().map(step).filter(JsonNode::isObject).toList();
    }

    private static boolean isDate(JsonNode form) {
        return form.path("format").asText().equals("date");
    }

    /** The schemas that a value other than null may fit. */
    private Stream<JsonNode> alternatives(JsonNode schema, int depth) {
        var others = Stream
                .of(ProviderSchemas.referenced(root, schema).stream(), schema.path("anyOf").valueStream(),
                        schema.path("oneOf").valueStream())
                .flatMap(Function.identity())
                .toList();
        return others.isEmpty() || depth > AnswerFormat.MAX_DEPTH
                ? Stream.of(schema).filter(form -> !form.path("type").asText().equals("null"))
                : others.stream().flatMap(other -> alternatives(other, depth + 1));
    }

    private static Optional<LocalDate> onlyReading(String text) {
        var yearFirst = YEAR_FIRST.matcher(text);
        if (yearFirst.matches()) {
            return date(yearFirst.group(1), yearFirst.group(3), yearFirst.group(4));
        }
        var yearLast = YEAR_LAST.matcher(text);
        if (!yearLast.matches()) {
            return Optional.empty();
        }
        var readings = Stream
                .of(date(yearLast.group(4), yearLast.group(3), yearLast.group(1)),
                        date(yearLast.group(4), yearLast.group(1), yearLast.group(3)))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        return readings.size() == 1 ? Optional.of(readings.getFirst()) : Optional.empty();
    }

    private static Optional<LocalDate> date(String year, String month, String day) {
        return Optional.of(Integer.parseInt(month))
                .filter(number -> number >= 1 && number <= MONTHS)
                .map(number -> YearMonth.of(Integer.parseInt(year), number))
                .filter(its -> its.isValidDay(Integer.parseInt(day)))
                .map(its -> its.atDay(Integer.parseInt(day)));
    }
}
