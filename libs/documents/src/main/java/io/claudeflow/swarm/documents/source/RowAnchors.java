package io.claudeflow.swarm.documents.source;

import io.claudeflow.swarm.documents.source.AnswerValues.Value;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives the elements of a list their anchors: lines of their own, on which the same field stands for all of them, if possible a description.
 * {@link ElementLines} takes the line with the most values, which a wrong amount would move into another row.
 */
final class RowAnchors {
    /** The values of a row are at most this many lines away from its anchor. */
    static final int REACH = 8;
    private static final int MAX_ROW_LINES = 2 * REACH;
    /** One of this many elements may lack an anchor, or follow after a gap such as the end of a page. */
    private static final int EXCEPTION_ONE_OF = 4;
    /** Bounds the work for an element whose values are all frequent. */
    private static final int TRIED_LINES = 8;
    private static final int TRIED_FIELDS = 4;

    private final TextLines lines;
    private final Hits hits;
    private final List<String> fields;
    private final BitSet taken = new BitSet();
    private final Map<String, Row> rows = new HashMap<>();

    /**
     * @param element the element's JSON pointer
     * @param values by their {@linkplain Value#field fields}
     */
    record Row(String element, int anchor, Map<String, Value> values) {}

    private RowAnchors(List<Value> values, TextLines lines, Hits hits) {
        this.lines = lines;
        this.hits = hits;
        var columns = values.stream()
                .filter(value -> hits.count(value.anySign()) > 0)
                .collect(Collectors.groupingBy(Value::field, LinkedHashMap::new, Collectors.toList()));
        fields = columns.values()
                .stream()
                .sorted(Comparator.comparing((List<Value> column) -> !column.getFirst().isText())
                        .thenComparingLong(column -> -column.stream().map(Value::terms).distinct().count()))
                .map(column -> column.getFirst().field())
                .limit(TRIED_FIELDS)
                .toList();
    }

    /**
     * @param values those of one list, or of the lists that the elements of another list have in the same field
     * @return in the order of their anchors; empty: many elements have no line of their own or are far apart, so the list is no copy of a table
     */
    static List<Row> of(List<Value> values, TextLines lines, Hits hits) {
        var elements = values.stream()
                .collect(Collectors.groupingBy(Value::element, LinkedHashMap::new,
                        Collectors.toMap(Value::field, value -> value, (first, _) -> first, LinkedHashMap::new)));
        elements.values().removeIf(element -> element.size() < 2);
        var search = new RowAnchors(values, lines, hits);
        // An element that is whole on one line must not lose that line to an element with a wrong value.
        search.placeAll(elements, true);
        search.placeAll(elements, false);
        var rows = search.rows.values().stream().sorted(Comparator.comparingInt(Row::anchor)).toList();
        long apart = IntStream.range(1, rows.size())
                .filter(at -> rows.get(at).anchor() - rows.get(at - 1).anchor() > MAX_ROW_LINES)
                .count();
        boolean isTable = EXCEPTION_ONE_OF * (elements.size() - rows.size()) <= elements.size() + 1
                && EXCEPTION_ONE_OF * apart <= rows.size();
        return isTable ? rows : List.of();
    }

    private void placeAll(Map<String, ? extends Map<String, Value>> elements, boolean onlyWhole) {
        int previous = 0;
        for (var element : elements.entrySet()) {
            if (!rows.containsKey(element.getKey())) {
                place(element.getValue(), previous, onlyWhole).ifPresent(line -> {
                    taken.set(line);
                    rows.put(element.getKey(), new Row(element.getKey(), line, element.getValue()));
                });
            }
            var row = rows.get(element.getKey());
            previous = row == null ? previous : row.anchor();
        }
    }

    private Optional<Integer> place(Map<String, Value> element, int previous, boolean onlyWhole) {
        var found = element.values()
                .stream()
                .map(Value::anySign)
                .filter(terms -> hits.count(terms) > 0)
                .distinct()
                .toList();
        var keys = fields.stream()
                .flatMap(field -> Stream.ofNullable(element.get(field)))
                .filter(key -> !hits.isFull(key.terms()));
        if (onlyWhole) {
            return keys.limit(found.size() > 1 ? 1 : 0)
                    .flatMap(key -> freeLines(key, found, previous))
                    .filter(line -> onLine(found, line) == found.size())
                    .findFirst();
        }
        return keys.flatMap(key -> best(freeLines(key, found, previous).toList(), found)
                .filter(line -> key.isText() || nearby(found, line) > 1)
                .stream()).findFirst();
    }

    /** Returns some of the lines that have the key. Those after the previous element come first. */
    private Stream<Integer> freeLines(Value key, List<List<Term>> found, int previous) {
        long position = lines.position(previous);
        // In a list with another order than the document, only a rare value leads to the right one of many equal descriptions.
        var besideRarest = found.stream()
                .min(Comparator.comparingInt(hits::count))
                .filter(terms -> hits.count(terms) < hits.count(key.anySign()))
                .stream()
                .flatMap(terms -> hits.from(terms, position, TRIED_LINES))
                .flatMap(other -> hits.around(key.anySign(), other))
                .map(Hits.Hit::position);
        return Stream.concat(hits.from(key.anySign(), position, TRIED_LINES), besideRarest)
                .distinct()
                .map(lines::indexOf)
                .filter(line -> !taken.get(line))
                .sorted(Comparator.comparingInt(line -> line < previous ? lines.size() + line : line));
    }

    /** Returns the first of the lines that have the most values, and then the most values nearby. */
    private Optional<Integer> best(List<Integer> candidates, List<List<Term>> found) {
        var byValues = candidates.stream()
                .collect(Collectors.groupingBy(line -> onLine(found, line), TreeMap::new, Collectors.toList()));
        var most = byValues.isEmpty() ? List.<Integer>of() : byValues.lastEntry().getValue();
        return most.stream()
                .filter(line -> nearby(found, line) == found.size())
                .findFirst()
                .or(() -> most.stream().max(Comparator.comparingLong(line -> nearby(found, line))));
    }

    private long onLine(List<List<Term>> values, int line) {
        return values.stream().filter(terms -> hits.has(terms, lines.position(line))).count();
    }

    private long nearby(List<List<Term>> values, int line) {
        return values.stream()
                .filter(terms -> hits.around(terms, lines.position(line))
                        .anyMatch(hit -> Math.abs(lines.indexOf(hit.position()) - line) <= REACH))
                .count();
    }
}
