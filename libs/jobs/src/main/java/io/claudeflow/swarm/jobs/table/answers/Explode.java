package io.claudeflow.swarm.jobs.table.answers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.jobs.table.answers.AnswerPart.Key;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.table.JsonCells;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The choice of {@code --explode}. It concerns only the table, so a SwarmTask keeps it in an annotation, and no result depends on it.
 *
 * @param field the array of the answers whose elements become rows, as a path such as {@code orders.lines}; a dot for the answer itself; empty for one row for each item
 */
public record Explode(String field) {
    public static final Explode NONE = new Explode("");
    private static final String ANNOTATION = "swarm.claudeflow.io/explode";
    private static final int MAX_SEARCHED_FIELDS = 2000;
    private static final int MAX_NAMED_ARRAYS = 20;

    /** Returns the choice with which a task was submitted. */
    public static Explode of(@Nullable KubeObject task) {
        return task == null ? NONE : new Explode(task.map("metadata.annotations").getOrDefault(ANNOTATION, ""));
    }

    public boolean given() {
        return !field.isEmpty();
    }

    public boolean isWholeAnswer() {
        return field.equals(".");
    }

    public Map<String, String> annotations() {
        return given() ? Map.of(ANNOTATION, field) : Map.of();
    }

    public boolean names(Key key) {
        return given() && key.name().equals(field);
    }

    /** Chooses the field that is the list, or else the field that leads to the list. A name may contain dots, so the longest name that fits is taken. */
    public <T> Optional<T> next(List<T> fields, Function<T, Key> keyOf) {
        return fields.stream().filter(one -> {
            var key = keyOf.apply(one);
            return given() && !key.fields().isEmpty() && (names(key) || field.startsWith(key.name() + "."));
        }).max(Comparator.comparingInt(one -> keyOf.apply(one).name().length()));
    }

    /** Throws Invalid if the schema of the answers has no such array. A missing schema allows any. */
    public void check(JsonNode answer) {
        var schema = AnswerSchema.of(answer);
        var record = schema.hasRecords() ? schema.field(AnswerSchema.RECORDS).element() : schema;
        boolean possible = isWholeAnswer()
                ? schema.hasRecords() || schema.allows("array")
                : fits(record, Key.PLAIN, true);
        if (given() && !possible) {
            var arrays = arrays(record);
            var advice = record.fields().isEmpty() && record.allows("array")
                    ? "the answer itself is one, so use: --explode ."
                    : "it needs a field with \"type\": \"array\"";
            throw new SwarmException(ErrorCode.INVALID,
                    "--explode " + field + ": the schema of the answers has no such array; "
                            + (arrays.isEmpty() || record.fields().isEmpty()
                                    ? advice
                                    : "choose among " + String.join(", ", arrays)));
        }
    }

    /** @param lenient whether an object without known fields is assumed to have the list */
    private boolean fits(AnswerSchema schema, Key key, boolean lenient) {
        if (names(key)) {
            return schema.allows("array");
        }
        var holder = holder(schema);
        return holder.fields().isEmpty()
                ? lenient && holder.allows("object")
                : next(holder.fields(), key::child).filter(name -> fits(holder.field(name), key.child(name), lenient))
                        .isPresent();
    }

    /** Returns the schema of the elements if this is a list, because a path names no indexes. */
    private static AnswerSchema holder(AnswerSchema schema) {
        return schema.fields().isEmpty() && !schema.element().fields().isEmpty() ? schema.element() : schema;
    }

    /** The paths of the first arrays, level by level, because a schema may contain itself. */
    private static List<String> arrays(AnswerSchema root) {
        var arrays = new ArrayList<String>();
        var open = new ArrayDeque<>(List.of(Map.entry(Key.PLAIN, root)));
        for (int seen = 0; seen < MAX_SEARCHED_FIELDS && arrays.size() < MAX_NAMED_ARRAYS && !open.isEmpty(); seen++) {
            var key = open.getFirst().getKey();
            var schema = open.removeFirst().getValue();
            if (!key.fields().isEmpty() && schema.describesArray()) {
                arrays.add(key.name());
            }
            var holder = holder(schema);
            holder.fields().forEach(name -> open.add(Map.entry(key.child(name), holder.field(name))));
        }
        return arrays;
    }

    /** Whether the schema or the answer has the list. If not, the objects and lists on its path stay in their cells. */
    public boolean isPathIn(AnswerPart answer) {
        var schema = answer.schema();
        return given() && !isWholeAnswer()
                && (fits(schema.hasRecords() ? schema.field(AnswerSchema.RECORDS).element() : schema, Key.PLAIN, false)
                        || reaches(answer));
    }

    private boolean reaches(AnswerPart part) {
        if (names(part.key())) {
            return part.isArray();
        }
        return part.isArray()
                ? part.elements().stream().anyMatch(element -> element.isObject() && reaches(element))
                : part.isObject() && next(part.fields(), AnswerPart::key).filter(this::reaches).isPresent();
    }

    /** Returns a warning if no answer has the list. Without a schema, only the answers reveal a wrong name. */
    public Optional<String> warning(List<JsonNode> runs) {
        Supplier<Stream<String>> answers = () -> runs.stream()
                .map(run -> run.path("result").asText())
                .filter(text -> !text.isBlank());
        return !given() || answers.get().findAny().isEmpty() || answers.get().anyMatch(this::isIn)
                ? Optional.empty()
                : Optional.of("--explode " + field + ": no answer has such an array, so "
                        + (field.indexOf('.') > 0 ? "it adds no rows" : "each item keeps one row"));
    }

    private boolean isIn(String answer) {
        return Stream
                .concat(JsonCells.value(answer).stream(),
                        Stream.ofNullable(JsonCells.of(answer).get(AnswerSchema.RECORDS)))
                .map(cell -> new AnswerPart(Key.PLAIN, "", AnswerSchema.of(MissingNode.getInstance()), cell))
                .anyMatch(part -> isWholeAnswer() ? part.isArray() : reaches(part));
    }
}
