package io.claudeflow.swarm.jobs.table.answers;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.jobs.table.answers.AnswerPart.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The structure that all answers together have at one path: single values, the fields of objects, or a list. A structure that does not fit into columns
 * and sheets is shown as JSON.
 */
public final class AnswerShape {
    /** An object with more fields is a map whose keys are data. */
    private static final int MAX_FIELDS = 500;
    private static final int MAX_DEPTH = 12;
    /** A sheet has 1,048,576 rows. */
    private static final int MAX_ELEMENTS = 1_000_000;

    private final Key key;
    private final Map<String, AnswerShape> fields = new LinkedHashMap<>();
    private @Nullable AnswerShape element;
    private int count;
    private boolean hasSingleValue;
    private boolean staysJson;

    /** How many further columns and sheets one workbook may get. */
    public static final class Room {
        private int describedFields = 5000;
        private int columns = 4000;
        private int sheets = 100;
    }

    public AnswerShape(Key key) {
        this.key = key;
        staysJson = key.fields().size() > MAX_DEPTH;
    }

    public Key key() {
        return key;
    }

    public void add(AnswerPart part) {
        count++;
        if (staysJson || part.isNull()) {
            return;
        } else if (isSingle(part)) {
            hasSingleValue = true;
        } else if (part.isObject()) {
            part.fields().forEach(field -> field(field.key().fields().getLast()).add(field));
        } else {
            part.elements().forEach(one -> element().add(one));
        }
        if (fields.size() > MAX_FIELDS || element != null && element.count > MAX_ELEMENTS) {
            keepAsJson();
        }
    }

    /**
     * Adds the fields and lists of the schema that no answer has, so that the columns and sheets are the same in each run.
     *
     * @param above the schemas that contain this path. A schema that contains itself is followed only as deep as the answers go
     */
    public void describe(AnswerSchema schema, List<JsonNode> above, Room room) {
        if (staysJson || count == 0
                && schema.alternatives().stream().anyMatch(one -> above.stream().anyMatch(outer -> outer == one))) {
            return;
        }
        var around = Stream.concat(above.stream(), schema.alternatives().stream()).toList();
        for (var name : schema.fields()) {
            if (room.describedFields-- > 0) {
                field(name).describe(schema.field(name), around, room);
            }
        }
        if (schema.describesArray() && !isElement()) {
            element().describe(schema.element(), around, room);
        }
    }

    /** Subtracts the columns and sheets of this shape from the room. Whatever does not fit is shown as JSON. */
    public void fit(Room room) {
        if (fields.size() > room.columns || element != null && room.sheets == 0) {
            keepAsJson();
        }
        room.columns -= fields.size();
        if (element != null) {
            room.sheets--;
            element.fit(room);
        }
        fields.values().forEach(field -> field.fit(room));
    }

    private void keepAsJson() {
        staysJson = true;
        fields.clear();
        element = null;
    }

    private AnswerShape field(String name) {
        return fields.computeIfAbsent(name, _ -> new AnswerShape(key.child(name)));
    }

    private AnswerShape element() {
        if (element == null) {
            element = new AnswerShape(key.element());
        }
        return element;
    }

    private boolean isElement() {
        return key.path().endsWith("/*");
    }

    /** A list directly inside a list has no name for a sheet. */
    private boolean isSingle(AnswerPart part) {
        return !part.isObject() && (!part.isArray() || isElement());
    }

    private boolean isLeaf() {
        return fields.isEmpty() && element == null;
    }

    /** Whether this shape has values that none of its inner columns or sheets shows. */
    boolean needsColumn() {
        return hasSingleValue || isLeaf();
    }

    /** Returns the shapes that need a column in the sheet of this shape. */
    public Stream<AnswerShape> columns() {
        return Stream.concat(needsColumn() ? Stream.of(this) : Stream.empty(),
                fields.values().stream().flatMap(AnswerShape::columns));
    }

    /** Returns the shapes of the elements of all lists at and inside this shape. */
    public Stream<AnswerShape> lists() {
        return Stream.concat(
                Stream.ofNullable(element).flatMap(own -> Stream.concat(Stream.of(own), own.lists())),
                fields.values().stream().flatMap(AnswerShape::lists));
    }

    /** A value with its shape. */
    public record Placed(AnswerShape shape, AnswerPart part) {}

    /** Passes on the values of a part that belong to its own row, and the elements of its lists, which have rows of their own. */
    public void spread(AnswerPart part, Consumer<Placed> values, Consumer<Placed> elements) {
        if (isLeaf() || isSingle(part)) {
            values.accept(new Placed(this, part));
        } else if (part.isObject()) {
            part.fields()
                    .forEach(field -> field(field.key().fields().getLast()).spread(field, values, elements));
        } else {
            part.elements().forEach(one -> elements.accept(new Placed(element(), one)));
        }
    }
}
