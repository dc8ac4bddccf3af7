package io.claudeflow.swarm.jobs.table.sums;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.jobs.table.answers.AnswerPart;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.jobs.table.sums.Expression.Constant;
import io.claudeflow.swarm.jobs.table.sums.Expression.Field;
import io.claudeflow.swarm.jobs.table.sums.Expression.Operation;
import io.claudeflow.swarm.jobs.table.sums.Expression.Previous;
import io.claudeflow.swarm.jobs.table.sums.Expression.Sum;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fields of a table's answers that have numbers. The scope of a field is the path of the innermost list around it, such as {@code /lines/*}, and
 * is empty for a field of the record itself.
 */
final class NumberFields {
    /** A schema may contain itself, so the search for its fields needs an end. */
    private static final int MAX_SEARCHED_FIELDS = 2_000;

    private final Map<String, String> scopes = new LinkedHashMap<>();
    private final Set<String> others = new HashSet<>();

    private record Part(AnswerSchema schema, String name, String path, String scope) {}

    static String child(String name, String field) {
        return name.isEmpty() ? field : name + "." + field;
    }

    /** Adds the fields that a schema of the answers describes. */
    void addAll(JsonNode answer) {
        var whole = AnswerSchema.of(answer);
        var record = whole.hasRecords() ? whole.field(AnswerSchema.RECORDS).element() : whole;
        var open = new ArrayDeque<>(List.of(new Part(record, "", "", "")));
        for (int seen = 0; seen < MAX_SEARCHED_FIELDS && !open.isEmpty(); seen++) {
            var part = open.removeFirst();
            var schema = part.schema();
            if (schema.types().contains("number") || schema.types().contains("integer")) {
                add(part.name(), part.scope());
            } else if (schema.describesArray()) {
                open.add(new Part(schema.element(), part.name(), part.path() + "/*", part.path() + "/*"));
            } else if (schema.fields().isEmpty()) {
                others.add(part.name());
            }
            Stream.concat(schema.columnOrder().stream(), schema.fields().stream())
                    .distinct()
                    .forEach(field -> open.add(new Part(schema.field(field), child(part.name(), field),
                            part.path() + AnswerPart.step(field), part.scope())));
        }
    }

    void add(String name, String scope) {
        if (!name.isEmpty()) {
            scopes.putIfAbsent(name, scope);
        }
    }

    /** Returns the names in the order of their columns. */
    Set<String> names() {
        return scopes.keySet();
    }

    List<Field> in(String scope) {
        return names().stream().filter(name -> scope.equals(scopes.get(name))).map(Field::new).toList();
    }

    /** Returns the scopes of all fields, and that of the record. */
    List<String> scopes() {
        return Stream.concat(Stream.of(""), scopes.values().stream()).distinct().toList();
    }

    /** Returns the scope around the scope of a list's elements. */
    static String outer(String scope) {
        int star = scope.lastIndexOf("/*/");
        return star < 0 ? "" : scope.substring(0, star + 2);
    }

    /** Whether the first scope is the second one, or lies inside it. */
    static boolean isWithin(String scope, String outer) {
        return scope.equals(outer) || scope.startsWith(outer + "/");
    }

    /** Returns the scope in which a rule is checked. Throws IllegalArgumentException if the rule does not fit these fields. */
    String scopeOf(Rule rule) {
        if (rule.names().findAny().isEmpty()) {
            throw new IllegalArgumentException("it names no field");
        }
        var scope = scopeOf(new Operation(rule.left(), '-', rule.right()));
        for (var previous : rule.all(Previous.class)) {
            if (scope.isEmpty() || !scope.equals(scopeOf(previous))) {
                throw new IllegalArgumentException(previous.text() + " needs a field of the rule's innermost list");
            }
        }
        return scope;
    }

    /** Returns the scope in which an expression has one value. */
    String scopeOf(Expression expression) {
        return switch (expression) {
            case Constant _ -> "";
            case Field(var name) -> scopeOfField(name);
            case Previous(var field) -> scopeOf(field);
            case Sum(var summand) -> {
                var scope = scopeOf(summand);
                if (scope.isEmpty() || summand.operands().anyMatch(Previous.class::isInstance)) {
                    throw new IllegalArgumentException(
                            expression.text() + " needs the fields of a list, as in sum(lines.amount)");
                }
                yield "";
            }
            case Operation(var left, _, var right) -> {
                var one = scopeOf(left);
                var other = scopeOf(right);
                if (!isWithin(one, other) && !isWithin(other, one)) {
                    throw new IllegalArgumentException("it has fields of different lists; put those of one into sum()");
                }
                yield one.length() > other.length() ? one : other;
            }
        };
    }

    private String scopeOfField(String name) {
        var scope = scopes.get(name);
        if (scope != null) {
            return scope;
        } else if (others.contains(name)) {
            throw new IllegalArgumentException(name + " is no number; give it the type number, as in --fields '"
                    + name.substring(name.lastIndexOf('.') + 1) + ":number'");
        }
        throw new IllegalArgumentException("there is no field " + name + "; " + (scopes.isEmpty()
                ? "a rule needs fields with numbers, as in --fields 'net:number, tax:number, total:number'"
                : "the fields with numbers are " + String.join(", ", names())));
    }

    /** Returns the names of all fields, also of those without numbers. */
    List<String> allNames() {
        return Stream.concat(names().stream(), others.stream()).toList();
    }
}
