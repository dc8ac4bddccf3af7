package io.claudeflow.swarm.documents.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.Passage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The lines of a document that look like those of a list's elements, and belong to no element. That is a suspicion, because a discount may look like
 * a line item.
 *
 * @param list the JSON pointer of the array in the answer; empty: the answer is the array
 * @param lines in the order of the document; never empty
 */
public record MissingRows(String list, List<Line> lines) {
    private static final int QUOTED_CHARS = 60;

    /**
     * @param file the name of an attachment; empty: the item's own file
     * @param page counted from 1; 0: the file has no pages
     * @param line counted from 1 on its page
     * @param excerpt the line with as many of its neighbours as the elements of the list spread over
     * @param index where an element from this line belongs in the list as it is now, so that several lines may have the same index
     */
    public record Line(String file, int page, int line, String text, String excerpt, int index) {
        /** Such as "page 2, line 14". */
        public String place() {
            return (file.isEmpty() ? "" : file + ", ") + (page == 0 ? "" : "page " + page + ", ") + "line " + line;
        }
    }

    /**
     * Takes a fixed number of passes over the text for each field of the schema that is a list.
     *
     * @param schema the JSON Schema of the answer, or a missing node
     * @return one entry for each list that seems to lack rows
     */
    public static List<MissingRows> in(JsonNode answer, JsonNode schema, List<Passage> passages) {
        var values = AnswerValues.of(answer, schema);
        var lists = AnswerValues.byList(values);
        if (lists.isEmpty()) {
            return List.of();
        }
        var sections = Section.of(passages);
        var hits = Lookup.search(values, sections);
        var lines = new TextLines(sections);
        var placed = lists.stream()
                .map(list -> ElementLines.of(list, answer, lines, hits))
                .filter(elements -> !elements.isEmpty())
                .toList();
        var owned = linesOfOtherFields(values, hits, lines);
        placed.forEach(elements -> elements.forEach(element -> element.ownedLines(lines).forEach(owned::set)));
        var pointers = placed.stream()
                .flatMap(List::stream)
                .map(ElementLines.Element::pointer)
                .collect(Collectors.toSet());
        return placed.stream()
                .flatMap(elements -> describe(SimilarLines.to(elements, lines, owned), elements, lines).stream())
                .flatMap(rows -> rows.withoutUnplaced(answer, pointers).stream())
                .toList();
    }

    /** Returns the lines whose amounts all belong to fields outside lists, as the line of a statement's opening balance does. */
    private static BitSet linesOfOtherFields(List<AnswerValues.Value> values, Hits hits, TextLines lines) {
        var explained = new BitSet();
        values.stream()
                .filter(value -> value.element().isEmpty() && value.isNumber())
                .map(AnswerValues.Value::terms)
                .distinct()
                .flatMap(hits::all)
                .filter(hit -> !hit.section().text.substring(hit.start(), hit.end()).matches("\\d+"))
                .collect(Collectors.groupingBy(hit -> lines.indexOf(hit.position()), Collectors.counting()))
                .forEach((line, count) -> explained.set(line, count == lines.shape(line).count(LineShape.Kind.AMOUNT)));
        return explained;
    }

    /** An empty list shows no shape, so it is suspected of lacking the document's longest table with amounts. */
    public static Optional<MissingRows> ofEmpty(String list, List<Passage> passages) {
        var lines = new TextLines(Section.of(passages));
        var rows = SimilarLines.longestTable(lines)
                .stream()
                .mapToObj(lines::get)
                .map(line -> new Line(line.section().passage.file(), line.section().passage.page(), line.number(),
                        line.original(), line.original(), 0))
                .toList();
        return rows.isEmpty() ? Optional.empty() : Optional.of(new MissingRows(list, rows));
    }

    private static List<MissingRows> describe(BitSet similar, List<ElementLines.Element> elements, TextLines lines) {
        var byLine = new TreeMap<Integer, ElementLines.Element>();
        elements.forEach(element -> byLine.put(element.line(), element));
        int above = elements.stream().mapToInt(element -> element.line() - element.first()).max().orElse(0);
        int below = elements.stream().mapToInt(element -> element.last() - element.line()).max().orElse(0);
        Map<String, List<Line>> byList = new LinkedHashMap<>();
        similar.stream().forEach(at -> {
            var before = byLine.lowerEntry(at);
            var neighbour = before == null ? elements.getFirst() : before.getValue();
            var line = lines.get(at);
            var excerpt = IntStream.rangeClosed(Math.max(0, at - above), Math.min(lines.size() - 1, at + below))
                    .mapToObj(other -> lines.get(other).original())
                    .collect(Collectors.joining("\n"));
            byList.computeIfAbsent(neighbour.list(), _ -> new ArrayList<>())
                    .add(new Line(line.section().passage.file(), line.section().passage.page(), line.number(),
                            line.original(), excerpt, neighbour.index() + (before == null ? 0 : 1)));
        });
        return byList.entrySet()
                .stream()
                .map(list -> new MissingRows(list.getKey(), List.copyOf(list.getValue())))
                .toList();
    }

    /** An element whose values were not found has a line too. So a gap lacks no row if it has as many such elements as lines. */
    private Optional<MissingRows> withoutUnplaced(JsonNode answer, Set<String> placed) {
        int size = answer.at(list).size();
        var gaps = lines.stream().collect(Collectors.groupingBy(Line::index, Collectors.counting()));
        gaps.entrySet()
                .removeIf(gap -> gap.getValue() <= Stream.of(1, -1)
                        .mapToLong(step -> IntStream.iterate(gap.getKey() + Math.min(step, 0),
                                at -> at >= 0 && at < size && !placed.contains(list + "/" + at), at -> at + step)
                                .count())
                        .sum());
        return Optional
                .of(new MissingRows(list, lines.stream().filter(line -> gaps.containsKey(line.index())).toList()))
                .filter(rows -> !rows.lines().isEmpty());
    }

    /** Says why the item is to check, for {@link CheckWarning}. */
    public String doubt() {
        var first = lines.getFirst();
        var text = first.text().strip().replaceAll("\\s+", " ");
        return CheckWarning.name(list) + " may lack "
                + (lines.size() == 1 ? "a row: " : lines.size() + " rows, such as ")
                + first.place() + " (\""
                + (text.length() > QUOTED_CHARS ? Characters.slice(text, 0, QUOTED_CHARS) + "…" : text) + "\")";
    }
}
