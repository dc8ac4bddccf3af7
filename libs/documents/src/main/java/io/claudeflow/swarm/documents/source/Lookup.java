package io.claudeflow.swarm.documents.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.Passage;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of looking the values of an answer up. That takes a fixed number of passes over the text, however many values there are. Values are
 * named by their JSON pointers, in the order of the answer.
 *
 * @param missing the values that were looked up and are not in the text
 * @param doubts the reasons for those of the missing values that stand at a place that does not count, or for which a picture has a similar one
 * @param openDates the doubts about those of the found values that are only one of two readings of a date such as 06/10/2026
 * @param emptyAnswer whether the answer has nothing but nulls and blank strings
 */
public record Lookup(Map<String, Place> found, List<String> missing, Map<String, String> doubts,
        Map<String, String> openDates,
        boolean emptyAnswer) {
    /** A part of a schema in which this keyword is false is not looked up. */
    public static final String KEYWORD = "x-source";
    private static final Pattern SHARED_DOMAIN = Pattern.compile("\\{([^{}@\\n]{1,300}+)}@([\\w.-]{1,100}+)");

    /** @param schema the JSON Schema of the answer, or a missing node */
    public static Lookup inDocument(JsonNode answer, JsonNode schema, List<Passage> passages) {
        return in(answer, schema, Section.of(passages), passages);
    }

    /**
     * @param row an object whose fields are the cells
     * @param mask hides the secrets in a text
     */
    public static Lookup inRow(JsonNode answer, JsonNode schema, JsonNode row, UnaryOperator<String> mask) {
        var sections = new ArrayList<Section>();
        row.forEachEntry((column, cell) -> leaves(cell).forEach(leaf -> sections.add(
                new Section(sections.size(), new Passage("", 0, mask.apply(text(leaf)), false), mask.apply(column),
                        leaf.isNumber()))));
        return in(answer, schema, sections, List.of());
    }

    private static Stream<JsonNode> leaves(JsonNode cell) {
        return cell.isContainerNode() ? cell.valueStream().flatMap(Lookup::leaves) : Stream.of(cell);
    }

    private static String text(JsonNode cell) {
        return cell.isNumber() && Math.abs((long) cell.decimalValue().scale()) < NumberSearch.MAX_CHARS
                ? cell.decimalValue().toPlainString()
                : cell.asText("");
    }

    /** @param passages those of the document, which may have the data of an electronic invoice beside the sections; empty: the sections are cells */
    private static Lookup in(JsonNode answer, JsonNode schema, List<Section> sections, List<Passage> passages) {
        var values = AnswerValues.of(answer, schema);
        var hits = search(
                values.stream().map(value -> value.element().isEmpty() ? value : value.withAnySign()).toList(),
                sections);
        var places = new ValuePlaces(values, sections, passages, hits);
        var found = new LinkedHashMap<String, Place>();
        var missing = new ArrayList<String>();
        var doubts = new LinkedHashMap<String, String>();
        var openDates = new LinkedHashMap<String, String>();
        var usualOrders = new HashMap<String, UsualDateOrder>();
        for (var value : values) {
            var pointer = value.pointer();
            switch (places.of(value)) {
                case ValuePlaces.Found(var place, boolean openDate) -> {
                    found.put(pointer, place);
                    if (openDate) {
                        var usual = usualOrders.computeIfAbsent(place.file(), file -> UsualDateOrder
                                .of(sections.stream().filter(one -> one.passage.file().equals(file)).toList()));
                        openDates.put(pointer,
                                DateOrder.of(place.match(), answer.at(pointer))
                                        .map(usual::doubtAbout)
                                        .orElse(DateOrder.OPEN));
                    }
                }
                case ValuePlaces.Missing(var doubt) -> {
                    missing.add(pointer);
                    doubt.ifPresent(reason -> doubts.put(pointer, reason));
                }
            }
        }
        return new Lookup(Collections.unmodifiableMap(found), List.copyOf(missing), Collections.unmodifiableMap(doubts),
                Collections.unmodifiableMap(openDates), AnswerValues.isEmpty(answer));
    }

    static Hits search(List<AnswerValues.Value> values, List<Section> sections) {
        var hits = new Hits();
        values.forEach(value -> value.terms().forEach(hits::want));
        var texts = hits.wanted(Term.Words.class).map(Term.Words::folded).sorted().toList();
        if (!texts.isEmpty()) {
            sections.forEach(section -> new TextSearch(texts, section, hits).run());
            sections.stream()
                    .filter(section -> section.text.contains("}@"))
                    .forEach(section -> findSharedDomains(section, hits));
        }
        if (hits.wanted(Term.class).allMatch(Term.Words.class::isInstance)) {
            return hits;
        }
        // Each attachment has its own notation.
        var files = sections.stream()
                .collect(Collectors.groupingBy(section -> section.passage.file(), LinkedHashMap::new,
                        Collectors.toList()));
        for (var file : files.values()) {
            var dates = new DateSearch(file, hits);
            var numbers = new NumberSearch(file, hits);
            var taken = file.stream().map(dates::findComplete).toList();
            for (int at = 0; at < file.size(); at++) {
                dates.findWithoutYear(file.get(at), taken.get(at));
                numbers.run(file.get(at), taken.get(at));
            }
        }
        if (hits.wanted(Term.Spelled.class)
                .anyMatch(word -> hits.count(List.of(new Term.Amount(BigDecimal.valueOf(word.number())))) == 0)) {
            sections.forEach(section -> NumberWords.find(section, hits));
        }
        return hits;
    }

    /** The authors of a paper write their addresses as {ada,alan}@example.org. */
    private static void findSharedDomains(Section section, Hits hits) {
        SHARED_DOMAIN.matcher(section.text)
                .results()
                .forEach(group -> Stream.of(group.group(1).split("[,;|]", -1))
                        .forEach(name -> hits.offer(new Term.Words(TextSearch.fold(name + group.group(2))), section,
                                group.start(), group.end())));
    }
}
