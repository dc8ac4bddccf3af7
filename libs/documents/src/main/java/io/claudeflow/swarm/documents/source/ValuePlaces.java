package io.claudeflow.swarm.documents.source;

import io.claudeflow.swarm.documents.Passage;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Chooses the place of each value of an answer among the hits of a search. Only one thread may use it. */
final class ValuePlaces {
    private final Hits hits;
    private final ElementRows rows;
    private final InvoiceLookup invoice;
    private final PictureReading pictures;
    private final Map<String, List<Term>> anchors;
    private final Map<String, Integer> copies;

    sealed interface Result permits Found, Missing {}

    /** @param openDate whether the value is only one of two readings of a date */
    record Found(Place place, boolean openDate) implements Result {}

    /** @param doubt empty: the text just lacks the value */
    record Missing(Optional<String> doubt) implements Result {}

    /** @param passages those of the document; empty: the sections are cells */
    ValuePlaces(List<AnswerValues.Value> values, List<Section> sections, List<Passage> passages, Hits hits) {
        this.hits = hits;
        rows = ElementRows.of(values, passages.isEmpty() ? List.of() : sections, hits);
        invoice = new InvoiceLookup(values, passages, sections);
        pictures = new PictureReading(sections);
        anchors = anchors(values, hits);
        copies = copies(values);
    }

    Result of(AnswerValues.Value value) {
        // A document may write a date once for several rows.
        int copy = value.isDate() ? 1 : copies.getOrDefault(value.element(), 1);
        var onPage = onPage(value, copy);
        var inXml = invoice.find(value).filter(_ -> copy == 1);
        var doubt = Optional.ofNullable(rows.doubts().get(value.pointer()))
                .or(() -> onPage.flatMap(_ -> invoice.doubt(value)));
        if (doubt.isPresent()) {
            return new Missing(doubt);
        }
        return onPage.or(() -> inXml)
                .<Result>map(hit -> new Found(hit.section().place(hit.line(), hit.start(), hit.end()),
                        inXml.isEmpty() && hits.isOpenDate(value.terms())))
                .orElseGet(
                        () -> new Missing(hits.count(value.terms()) == 0 ? pictures.doubt(value) : Optional.empty()));
    }

    private Optional<Hits.Hit> onPage(AnswerValues.Value value, int copy) {
        long position = hits.nearest(anchors.getOrDefault(value.element(), List.of()), 0)
                .map(Hits.Hit::position)
                .orElse(0L);
        var inRow = Optional.ofNullable(rows.places().get(value.pointer()));
        return inRow.or(() -> withDecimals(value))
                .or(() -> hits.nearest(value.terms(), position))
                .filter(_ -> hits.count(inRow.isPresent() ? value.anySign() : value.terms()) >= copy)
                .or(() -> copy == 1 ? pictures.lookAlike(value) : Optional.empty());
    }

    /** A total of 5 is shown where the document says 5.00, and not at the first house number or quantity. */
    private Optional<Hits.Hit> withDecimals(AnswerValues.Value value) {
        return value.element().isEmpty() && value.terms().stream().anyMatch(Term.Amount.class::isInstance)
                ? hits.all(value.terms())
                        .filter(hit -> Readings.hasCents(hit.section().text.substring(hit.start(), hit.end())))
                        .findFirst()
                : Optional.empty();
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
