package io.claudeflow.swarm.documents.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.Passage;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Notices a row that a list has more often than its document. The lookup of single values misses that if other rows have the same date, and others
 * again the same text and amount.
 */
public final class RepeatedRows {
    private RepeatedRows() {}

    /**
     * @param schema the JSON Schema of the answer, or a missing node
     * @return why the item is to check, for {@link CheckWarning}; empty: each copy of a row has a line of its own
     */
    public static Optional<String> doubt(JsonNode answer, JsonNode schema, List<Passage> passages) {
        var elements = AnswerValues.of(answer, schema)
                .stream()
                .filter(value -> !value.element().isEmpty())
                .collect(Collectors.groupingBy(AnswerValues.Value::element, LinkedHashMap::new, Collectors.toList()));
        var equal = elements.keySet()
                .stream()
                .collect(Collectors.groupingBy(
                        element -> Map.entry(element.substring(0, element.lastIndexOf('/')), answer.at(element)),
                        LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(copies -> copies.size() > 1)
                .collect(Collectors.toMap(copies -> copies,
                        copies -> elements.getOrDefault(copies.getFirst(), List.of()), (first, _) -> first,
                        LinkedHashMap::new));
        if (equal.isEmpty()) {
            return Optional.empty();
        }
        var sections = Section.of(passages);
        var hits = Lookup.search(
                equal.values().stream().flatMap(List::stream).map(AnswerValues.Value::withAnySign).toList(), sections);
        var text = new TextLines(sections);
        return equal.entrySet()
                .stream()
                .filter(row -> lines(row.getValue(), hits, text).filter(lines -> lines < row.getKey().size())
                        .isPresent())
                .findFirst()
                .map(row -> CheckWarning.name(row.getKey().getLast()) + " repeats "
                        + CheckWarning.name(row.getKey().getFirst()) + ", and the document has that row less often");
    }

    /** Counts the lines that have the most of the values. Empty: no line has two of them. */
    private static Optional<Long> lines(List<AnswerValues.Value> row, Hits hits, TextLines text) {
        var values = row.stream()
                .filter(value -> hits.count(value.anySign()) > 0)
                .sorted(Comparator.comparing(AnswerValues.Value::isDate)
                        .thenComparingInt(value -> hits.count(value.anySign())))
                .toList();
        var byValues = values.stream()
                .limit(1)
                .flatMap(value -> hits.all(value.anySign()))
                .map(Hits.Hit::position)
                .distinct()
                .collect(Collectors.groupingBy(line -> values.stream()
                        .filter(value -> hits.has(value.terms(), line) || value.isDate() && hasNoDate(line, text))
                        .map(AnswerValues.Value::terms)
                        .distinct()
                        .count(), TreeMap::new, Collectors.counting()));
        return Optional.ofNullable(byValues.lastEntry()).filter(most -> most.getKey() > 1).map(Map.Entry::getValue);
    }

    /** A document may write a date once for several rows. */
    private static boolean hasNoDate(long position, TextLines text) {
        return text.shape(text.indexOf(position)).count(LineShape.Kind.DATE) == 0;
    }
}
