package io.claudeflow.swarm.documents.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.documents.source.LabelledValues.Labelled;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Notices a file with several documents of one kind: the labels of two fields come again on another page, with other values. One of the two has to
 * be no amount, because the sections of one invoice may each have their sums. The label of an invoice's number counts as a field even if
 * the answer lacks it. The values in lists do not count.
 */
public final class SeveralDocuments {
    private static final int MAX_KEPT_LINES = 2_000;
    private static final Pattern DIGITS = Pattern.compile("\\d+");
    private static final Pattern NUMBER_LABEL = Pattern.compile(
            "\\^?(?:(?:tax)?invoice|receipt|rechnungs?|beleg|facture|factura|fattura|factuur)(?:n[or]?|num(?:ber|mer|ero)?|id)?");

    private final TextLines lines;
    /** The page of each line. A form feed begins a page too, and so does the file's first line where it comes again, with any digits. */
    private final int[] pages;
    /** The values of the answer by the lines that have them, and by their offsets in these. */
    private final Map<Integer, TreeMap<Integer, List<AnswerValues.Value>>> answered = new HashMap<>();
    private final Map<String, Field> fields = new HashMap<>();
    /** The labelled values of the lines that were read, because up to three passes ask for them. */
    private final Map<Integer, List<Labelled>> byLine = new HashMap<>();

    /** @param written the ways in which the document writes the value after this label, folded */
    private record Field(String name, boolean amount, boolean figure, int page, Set<String> written) {}

    private record Repetition(Field field, TextLines.Line line) {}

    private SeveralDocuments(List<AnswerValues.Value> values, List<Section> sections) {
        lines = new TextLines(sections);
        pages = new int[lines.size()];
        var title = pages.length == 0 ? "" : letters(0);
        for (int at = 1; at < pages.length; at++) {
            var line = lines.get(at);
            boolean begins = !lines.onSamePage(at - 1, at)
                    || !title.isEmpty() && letters(at).equals(title) && !letters(at - 1).equals(title)
                    || line.section().passage.text()
                            .indexOf('\f', lines.get(at - 1).start() + 1, line.start() + 1) >= 0;
            pages[at] = pages[at - 1] + (begins ? 1 : 0);
        }
        if (pages.length == 0 || pages[pages.length - 1] == 0) {
            return;
        }
        var hits = Lookup.search(values, sections);
        values.forEach(value -> hits.all(value.terms()).forEach(hit -> {
            int line = lines.indexOf(hit.position());
            answered.computeIfAbsent(line, _ -> new TreeMap<>())
                    .computeIfAbsent(hit.start() - lines.get(line).start(), _ -> new ArrayList<>())
                    .add(value);
        }));
    }

    /**
     * @param schema the JSON Schema of the answer, or a missing node
     * @return why the item is to check, for {@link CheckWarning}; empty: the file seems to be one document
     */
    public static Optional<String> doubt(JsonNode answer, JsonNode schema, List<Passage> passages) {
        var values = AnswerValues.of(answer, schema);
        return values.stream().allMatch(value -> !value.element().isEmpty())
                ? Optional.empty()
                : new SeveralDocuments(values, Section.of(passages)).doubt();
    }

    private String letters(int line) {
        return TextSearch.fold(DIGITS.matcher(lines.get(line).text()).replaceAll(""));
    }

    private Optional<String> doubt() {
        answered.keySet().stream().sorted().forEach(line -> labelled(line, this::learn));
        var repeated = new LinkedHashMap<String, Repetition>();
        var ambiguous = new HashSet<String>();
        for (int at = 0; at < lines.size() && !fields.isEmpty(); at++) {
            labelled(at, (line, other) -> {
                if (other.figure() && NUMBER_LABEL.matcher(other.label()).matches()) {
                    fields.computeIfAbsent(other.label(),
                            _ -> new Field("the document's number", false, true, pages[line],
                                    Set.of(written(line, other))));
                }
                var field = fields.get(other.label());
                if (field == null || field.figure() != other.figure() || field.written().contains(written(line, other))
                        || !valuesIn(line, other).isEmpty()) {
                    return;
                }
                if (field.page() == pages[line]) {
                    ambiguous.add(other.label());
                } else {
                    repeated.putIfAbsent(other.label(), new Repetition(field, lines.get(line)));
                }
            });
        }
        repeated.keySet().removeAll(ambiguous);
        var byField = repeated.values()
                .stream()
                .collect(Collectors.toMap(one -> one.field().name(), one -> one, (first, _) -> first,
                        LinkedHashMap::new))
                .values()
                .stream()
                .sorted(Comparator.comparing(one -> one.field().amount()))
                .toList();
        return byField.size() < 2 || byField.getFirst().field().amount()
                ? otherLayout().map(line -> sentence("the document's number and a sum", line))
                : Optional.of(sentence(byField.get(0).field().name() + " and " + byField.get(1).field().name(),
                        byField.getFirst().line()));
    }

    /** Documents of different senders share no label. But each has a page with a sum and one number, which the other one does not mention. */
    private Optional<TextLines.Line> otherLayout() {
        var numbers = new TreeMap<Integer, Map<String, Integer>>();
        var belowLabels = new HashMap<Integer, Map<String, Integer>>();
        for (int at = 0; at < lines.size() && !answered.isEmpty(); at++) {
            labelled(at, (line, value) -> {
                if (value.figure() && NUMBER_LABEL.matcher(value.label()).matches() && isNumber(line, value)) {
                    (value.label().startsWith("^") ? belowLabels : numbers)
                            .computeIfAbsent(pages[line], _ -> new HashMap<>())
                            .putIfAbsent(written(line, value), line);
                }
            });
        }
        // The word above a value may be the page's title.
        belowLabels.forEach(numbers::putIfAbsent);
        var documents = numbers.values()
                .stream()
                .filter(onPage -> onPage.size() == 1)
                .flatMap(onPage -> onPage.entrySet().stream())
                .filter(number -> pageOf(number.getValue())
                        .anyMatch(line -> SimilarLines.isSummary(lines.get(line).text(), lines.shape(line))))
                .toList();
        return documents.stream()
                .skip(1)
                .filter(number -> !mentions(number.getValue(), documents.getFirst().getKey())
                        && !mentions(documents.getFirst().getValue(), number.getKey()))
                .findFirst()
                .map(number -> lines.get(number.getValue()));
    }

    private boolean isNumber(int line, Labelled value) {
        var shape = LineShape.of(lines.get(line).text().substring(value.start(), value.end()));
        return shape.count(LineShape.Kind.DATE) + shape.count(LineShape.Kind.AMOUNT) == 0
                && valuesIn(line, value).stream().allMatch(one -> one.element().isEmpty());
    }

    private IntStream pageOf(int line) {
        return IntStream.concat(IntStream.iterate(line, at -> at >= 0 && pages[at] == pages[line], at -> at - 1),
                IntStream.iterate(line + 1, at -> at < pages.length && pages[at] == pages[line], at -> at + 1));
    }

    private boolean mentions(int lineOfPage, String number) {
        return pageOf(lineOfPage).anyMatch(line -> TextSearch.fold(lines.get(line).text()).contains(number));
    }

    private static boolean isAmount(AnswerValues.Value value) {
        return value.terms()
                .stream()
                .anyMatch(term -> term instanceof Term.Amount || term instanceof Term.Numeral);
    }

    private static String sentence(String fields, TextLines.Line line) {
        return "the file may have several documents: " + fields + " come again with other values, from "
                + line.place()
                + " on (swarm extract --split gives a row for each)";
    }

    private void labelled(int line, BiConsumer<Integer, Labelled> each) {
        if (byLine.size() == MAX_KEPT_LINES) {
            byLine.clear();
        }
        byLine.computeIfAbsent(line,
                _ -> LabelledValues.of(line > 0 && lines.onSamePage(line - 1, line) ? lines.get(line - 1).text() : "",
                        lines.get(line).text()))
                .forEach(value -> each.accept(line, value));
    }

    private void learn(int line, Labelled labelled) {
        valuesIn(line, labelled).stream().filter(value -> value.element().isEmpty()).findFirst().ifPresent(value -> {
            // The first page is that of the answer's document. A later document may have one of its values, such as the date.
            var field = fields.computeIfAbsent(labelled.label(), _ -> new Field(CheckWarning.name(value.pointer()),
                    isAmount(value) && !NUMBER_LABEL.matcher(labelled.label()).matches(), labelled.figure(),
                    pages[line], new HashSet<>()));
            field.written().add(written(line, labelled));
        });
    }

    private List<AnswerValues.Value> valuesIn(int line, Labelled labelled) {
        return answered.getOrDefault(line, new TreeMap<>())
                .subMap(labelled.start() - 1, labelled.end())
                .values()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private String written(int line, Labelled labelled) {
        return TextSearch.fold(lines.get(line).text().substring(labelled.start(), labelled.end()));
    }
}
