package io.claudeflow.swarm.jobs.table.answers;

import io.claudeflow.swarm.tables.table.JsonCells;
import io.claudeflow.swarm.tables.table.JsonCells.Cell;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A value at some depth of an answer. */
public record AnswerPart(Key key, String pointer, AnswerSchema schema, Cell cell) {
    /**
     * Names the values at the same place of all answers.
     *
     * @param fields the fields that lead to the values; empty for an answer that is no object
     * @param path the JSON pointer of the values, with a star in place of each index
     */
    public record Key(List<String> fields, String path) {
        public static final Key PLAIN = new Key(List.of(), "");
        /** The key of the records of a file that has several records. Their fields are named like the fields of a whole answer. */
        public static final Key RECORDS = new Key(List.of(), "/" + AnswerSchema.RECORDS);

        public Key child(String field) {
            return new Key(Stream.concat(fields.stream(), Stream.of(field)).toList(), path + step(field));
        }

        public Key element() {
            return new Key(fields, path + "/*");
        }

        public String name() {
            return String.join(".", fields);
        }
    }

    public static String step(String field) {
        return "/" + field.replace("~", "~0").replace("/", "~1");
    }

    public boolean isArray() {
        return cell.type() == JsonCells.Type.NESTED && cell.text().startsWith("[");
    }

    public boolean isObject() {
        return cell.type() == JsonCells.Type.NESTED && !isArray();
    }

    public boolean isNull() {
        return cell.type() == JsonCells.Type.NULL;
    }

    public List<AnswerPart> fields() {
        var order = schema.columnOrder();
        return JsonCells.of(cell.text())
                .entrySet()
                .stream()
                .sorted(Comparator.comparingInt(field -> order.indexOf(field.getKey())))
                .map(field -> new AnswerPart(key.child(field.getKey()), pointer + step(field.getKey()),
                        schema.field(field.getKey()), field.getValue()))
                .toList();
    }

    public List<AnswerPart> elements() {
        var cells = JsonCells.elements(cell.text());
        var elementKey = key.element();
        var element = schema.element();
        return IntStream.range(0, cells.size())
                .mapToObj(at -> new AnswerPart(elementKey, pointer + "/" + at, element, cells.get(at)))
                .toList();
    }
}
