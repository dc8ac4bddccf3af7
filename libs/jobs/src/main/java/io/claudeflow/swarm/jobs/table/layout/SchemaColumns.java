package io.claudeflow.swarm.jobs.table.layout;

import io.claudeflow.swarm.jobs.table.answers.AnswerPart.Key;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The columns that the schemas of a task describe, whether or not an answer has them. */
record SchemaColumns(Explode explode, Function<AnswerSchema, List<String>> fieldsOf) {
    record Column(Key key, AnswerSchema schema) {}

    /** The columns of {@code --fields}. Every complete answer has them, so adding them moves no column of a complete table. */
    static List<Column> ordered(ItemResults results) {
        return new SchemaColumns(results.explode(), AnswerSchema::columnOrder).of(results);
    }

    static List<Column> all(ItemResults results) {
        return new SchemaColumns(results.explode(), AnswerSchema::fields).of(results);
    }

    private List<Column> of(ItemResults results) {
        return new TreeMap<>(results.schemas()).values().stream().map(AnswerSchema::of).flatMap(schema -> {
            if (schema.hasRecords()) {
                return ofObject(schema.field(AnswerSchema.RECORDS).element(), Key.RECORDS.element());
            }
            return explode.given() && schema.describesArray()
                    ? ofObject(schema.element(), Key.PLAIN.element())
                    : ofObject(schema, Key.PLAIN);
        }).toList();
    }

    private Stream<Column> ofObject(AnswerSchema schema, Key key) {
        var names = fieldsOf.apply(schema);
        var exploded = explode.next(names, key::child);
        return names.stream().flatMap(name -> {
            var field = schema.field(name);
            if (!exploded.equals(Optional.of(name))) {
                return Stream.of(new Column(key.child(name), field));
            } else if (!field.describesArray()) {
                return ofObject(field, key.child(name));
            }
            return field.element().allows("object")
                    ? ofObject(field.element(), key.child(name).element())
                    : Stream.of(new Column(key.child(name).element(), field.element()));
        });
    }
}
