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
import java.util.Optional;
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
 * @param openDates those of the found values that are only one of two readings of a date such as 06/10/2026
 * @param emptyAnswer whether the answer has nothing but nulls and blank strings
 */
public record Lookup(Map<String, Place> found, List<String> missing, Map<String, String> doubts, List<String> openDates,
        boolean emptyAnswer) {
    /** A part of a schema in which this keyword is false is not looked up. */
    public static final String KEYWORD = "x-source";
    private static final Pattern CENTS = Pattern.compile("\\d[.,]\\d\\d(?!\\d)");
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
        var rows = ElementRows.of(values, passages.isEmpty() ? List.of() : sections, hits);
        var invoice = new InvoiceLookup(values, passages, sections);
        var pictures = new PictureReading(sections);
        var anchors = anchors(values, hits);
        var copies = copies(values);
        var found = new LinkedHashMap<String, Place>();
        var missing = new ArrayList<String>();
        var doubts = new LinkedHashMap<String, String>();
        var openDates = new ArrayList<String>();
        for (var value : values) {
            long position = hits.nearest(anchors.getOrDefault(value.element(), List.of()), 0)
                    .map(Hits.Hit::position)
                    .orElse(0L);
            // A document may write a date once for several rows.
            int copy = value.isDate() ? 1 : copies.getOrDefault(value.element(), 1);
            var inRow = Optional.ofNullable(rows.places().get(value.pointer()));
            var onPage = inRow.or(() -> withDecimals(value, hits))
                    .or(() -> hits.nearest(value.terms(), position))
                    .filter(_ -> hits.count(inRow.isPresent() ? value.anySign() : value.terms()) >= copy)
                    .or(() -> copy == 1 ? pictures.lookAlike(value) : Optional.empty());
            var inXml = invoice.find(value).filter(_ -> copy == 1);
            var doubt = Optional.ofNullable(rows.doubts().get(value.pointer()))
                    .or(() -> onPage.flatMap(_ -> invoice.doubt(value)))
                    .or(() -> onPage.isEmpty() && inXml.isEmpty() && hits.count(value.terms()) == 0
                            ? pictures.doubt(value)
                            : Optional.empty());
            doubt.ifPresent(reason -> doubts.put(value.pointer(), reason));
            onPage.or(() -> inXml)
                    .filter(_ -> doubt.isEmpty())
                    .ifPresentOrElse(
                            hit -> found.put(value.pointer(), hit.section().place(hit.line(), hit.start(), hit.end())),
                            () -> missing.add(value.pointer()));
            if (found.containsKey(value.pointer()) && inXml.isEmpty() && hits.isOpenDate(value.terms())) {
                openDates.add(value.pointer());
            }
        }
        return new Lookup(Collections.unmodifiableMap(found), List.copyOf(missing), Collections.unmodifiableMap(doubts),
                List.copyOf(openDates), AnswerValues.isEmpty(answer));
    }

    /** A total of 5 is shown where the document says 5.00, and not at the first house number or quantity. */
    private static Optional<Hits.Hit> withDecimals(AnswerValues.Value value, Hits hits) {
        return value.element().isEmpty() && value.terms().stream().anyMatch(Term.Amount.class::isInstance)
                ? hits.all(value.terms())
                        .filter(hit -> CENTS.matcher(hit.section().text).region(hit.start(), hit.end()).find())
                        .findFirst()
                : Optional.empty();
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

    /** Numbers the equal records of arrays from 1. A model may repeat a line item, and the third copy needs three lines with each of its values. */
    private static Map<String, Integer> copies(List<AnswerValues.Value> values) {
        var seen = new HashMap<List<List<Term>>, Integer>();
        var copies = new HashMap<String, Integer>();
        values.stream()
                .filter(value -> !value.element().isEmpty() && !value.element().equals(value.pointer()))
                .collect(Collectors.groupingBy(AnswerValues.Value::element, LinkedHashMap::new,
                        Collectors.mapping(AnswerValues.Value::terms, Collectors.toList())))
                .forEach((element, terms) -> copies.put(element,
                        terms.size() > 1 ? seen.merge(terms, 1, Integer::sum) : 1));
        return copies;
    }

    /** Returns the rarest value of each element of an array. A line item's quantity is then shown beside its name, and not at the first 1. */
    private static Map<String, List<Term>> anchors(List<AnswerValues.Value> values, Hits hits) {
        return values.stream()
                .filter(value -> !value.element().isEmpty() && hits.count(value.terms()) > 0)
                .collect(Collectors.toMap(AnswerValues.Value::element, AnswerValues.Value::terms,
                        (first, second) -> hits.count(second) < hits.count(first) ? second : first));
    }
}
