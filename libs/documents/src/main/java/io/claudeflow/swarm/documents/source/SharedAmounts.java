package io.claudeflow.swarm.documents.source;

import io.claudeflow.swarm.documents.source.AnswerValues.Value;
import io.claudeflow.swarm.documents.source.Hits.Hit;
import io.claudeflow.swarm.documents.source.RowAnchors.Row;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Notices two fields of an element that have the same cell, such as the price and the amount of a line item. A row may print an amount once for both,
 * so that counts only if the row has as many figures as another row that has a cell for each field.
 */
final class SharedAmounts {
    /** Bounds the pairs of an element's fields. */
    private static final int MAX_FIELDS = 12;

    private SharedAmounts() {}

    /** Two numbers of an element that stand on one line. */
    private record Pair(Value first, Value second, int line) {
        List<String> fields() {
            return List.of(first.field(), second.field());
        }

        boolean isEqual() {
            return Term.amount(first.terms()).equals(Term.amount(second.terms()));
        }
    }

    /** @param places where the values stand in their own rows */
    static void judge(List<Row> rows, TextLines lines, Map<String, Hit> places, Map<String, String> doubts) {
        var pairs = rows.stream().flatMap(row -> pairs(row, lines, places).stream()).toList();
        var examples = new HashMap<List<String>, LineShape>();
        pairs.stream()
                .filter(pair -> !pair.isEqual() && lines.shape(pair.line()).count(LineShape.Kind.AMOUNT) > 0)
                .forEach(pair -> examples.merge(pair.fields(),
                        lines.shape(pair.line()), (one, other) -> other.figures() < one.figures() ? other : one));
        for (var pair : pairs) {
            var example = examples.get(pair.fields());
            var shape = lines.shape(pair.line());
            if (example != null && pair.isEqual() && shape.figures() >= example.figures()
                    && shape.count(LineShape.Kind.AMOUNT) >= example.count(LineShape.Kind.AMOUNT)
                    && standsOnce(pair, lines)) {
                doubts.putIfAbsent(pair.second().pointer(), "its row (" + lines.get(pair.line()).place()
                        + ")" + CheckWarning.sharedWith(pair.first().pointer()));
            }
        }
    }

    private static List<Pair> pairs(Row row, TextLines lines, Map<String, Hit> places) {
        var byLine = new HashMap<Integer, List<Value>>();
        var pairs = new ArrayList<Pair>();
        row.values().values().stream().filter(Value::isNumber).limit(MAX_FIELDS).forEach(value -> {
            var place = places.get(value.pointer());
            if (place != null) {
                int line = lines.indexOf(place.position());
                var before = byLine.computeIfAbsent(line, _ -> new ArrayList<>());
                before.forEach(first -> pairs.add(new Pair(first, value, line)));
                before.add(value);
            }
        });
        return pairs;
    }

    /** A 0 may stand for an empty cell, and a 1 for a quantity that is left out. */
    private static boolean standsOnce(Pair pair, TextLines lines) {
        var amount = Term.amount(pair.first().terms()).orElse(BigDecimal.ZERO).abs();
        return !pair.first().isZeroOrOne() && Readings.of(lines.get(pair.line()).text(), false)
                .numbers()
                .stream()
                .filter(number -> number.value().abs().compareTo(amount) == 0)
                .map(Readings.Reading::end)
                .distinct()
                .count() == 1;
    }
}
