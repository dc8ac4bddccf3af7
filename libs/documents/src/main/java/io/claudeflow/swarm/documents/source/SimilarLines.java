package io.claudeflow.swarm.documents.source;

import io.claudeflow.swarm.documents.source.ElementLines.Element;
import io.claudeflow.swarm.documents.source.LineShape.Kind;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the lines that look like those of a list's elements. A distinctive shape counts anywhere. A plain one, such as a text with an amount, counts
 * only as long as the table goes on: up to its sum, or up to a stretch of other lines.
 */
final class SimilarLines {
    private static final int MAX_SHAPES = 16;
    /** A shape is an exception unless it is distinctive, or one of this many elements has it. */
    private static final int USUAL_ONE_OF = 5;
    /** A table may have this many other lines between two rows, or as many as it usually has. */
    private static final int MAX_GAP = 3;
    /** The foot of one page and the head of the next may have this many lines. */
    private static final int MAX_PAGE_GAP = 30;
    private static final int HEADER_LINES = 3;
    private static final int MIN_ROWS = 2;
    private static final int MIN_PLAIN_ROWS = 5;
    private static final Pattern CARRIED = words(
            "(?:carried|brought) (?:forward|over)|[bc]/f(?:wd)?|sub-? ?totaa?le?|page total|"
                    + "(?:opening|closing|previous|new) balance|[üu]e?bertrag|zwischensumme|(?:alter|neuer) (?:saldo|kontostand)|"
                    + "sous-total|[àa] reporter|suma y sigue|riporto");
    private static final Pattern SUM = words(
            "totaa?l[es]?|sum|suma|somme|balance|saldo|amount due|\\p{L}{0,20}summe|gesamt\\p{L}*+|"
                    + "(?:rechnungs|end|netto|brutto|zahl)betrag|razem|итого|合計|合计");
    private static final String TAXES = "vat|gst|(?:sales )?tax|umsatzsteuer|mehrwertsteuer|ust|mwst|tva|iva|btw";
    private static final Pattern TAX = Pattern.compile("(?i)\\W*+(?:" + TAXES + ")\\b");
    private static final Pattern TAX_HEADING = words(TAXES + "|steuer\\p{L}*+");
    /** The summary of the taxes has at most this many lines below its heading. */
    private static final int TAX_LINES = 4;
    private static final Pattern RULE = Pattern.compile("[|:\\h]*+---[-|:\\h]*+");
    private static final Pattern LABEL = Pattern.compile("\\h*+(?:<[^\\s>]++|[^:\\d]{1,40}+:)");

    private final List<Element> elements;
    private final TextLines lines;
    private final BitSet owned;
    private final BitSet rows = new BitSet();
    private final Set<String> header = new HashSet<>();
    /** One line for each shape that the elements usually have. */
    private final List<Integer> models;
    private final int gap;
    private final boolean sumsAreRows;
    private final boolean taxesAreRows;
    private final boolean datesAreRows;
    private final BitSet similar = new BitSet();

    private SimilarLines(List<Element> elements, TextLines lines, BitSet owned) {
        this.elements = elements;
        this.lines = lines;
        this.owned = owned;
        elements.forEach(element -> rows.set(element.line()));
        int first = elements.getFirst().line();
        IntStream.range(Math.max(0, first - HEADER_LINES), first)
                .filter(line -> lines.shape(line).count(Kind.AMOUNT) + lines.shape(line).count(Kind.DATE) == 0)
                .forEach(line -> header.add(TextSearch.fold(text(line))));
        models = models();
        gap = MAX_GAP + IntStream.range(1, elements.size())
                .map(at -> elements.get(at).line() - elements.get(at - 1).line())
                .sorted()
                .skip((elements.size() - 1) / 2)
                .map(distance -> Math.min(distance, MAX_GAP + MAX_GAP))
                .findFirst()
                .orElse(1);
        taxesAreRows = rows.stream().anyMatch(line -> TAX.matcher(text(line)).lookingAt());
        datesAreRows = rows.stream().anyMatch(line -> lines.shape(line).count(Kind.DATE) > 0);
        sumsAreRows = rows.stream().limit(rows.cardinality() - 1L).anyMatch(line -> isSum(line, lines.shape(line)));
    }

    private static Pattern words(String alternatives) {
        return Pattern.compile("(?iU)\\b(?:" + alternatives + ")\\b");
    }

    /**
     * @param elements in the order of their lines
     * @param owned the lines that belong to an element of any list
     */
    static BitSet to(List<Element> elements, TextLines lines, BitSet owned) {
        var search = new SimilarLines(elements, lines, owned);
        search.commonLabel().ifPresentOrElse(search::findLabelled, () -> {
            search.follow(elements.getFirst().line(), 1);
            search.follow(elements.getLast().line(), -1);
        });
        search.dropCopies();
        return search.similar;
    }

    /** Whether it names a sum that a later page goes on with. */
    static boolean isCarried(String text) {
        return CARRIED.matcher(text).find();
    }

    /** Whether the line has the word for a sum or a tax, and an amount. */
    static boolean isSummary(String text, LineShape shape) {
        return shape.count(Kind.AMOUNT) > 0 && namesSumOrTax(text);
    }

    static boolean namesSumOrTax(String text) {
        return SUM.matcher(text).find() || namesTax(text);
    }

    static boolean namesSubtotal(String text) {
        return CARRIED.matcher(text).find();
    }

    static boolean namesTax(String text) {
        return TAX.matcher(text).lookingAt();
    }

    /** The rows of the longest table with amounts, which needs no elements to show their shape. */
    static BitSet longestTable(TextLines lines) {
        var candidates = IntStream.range(0, lines.size()).filter(line -> {
            var shape = lines.shape(line);
            return shape.figures() > 0 && (shape.cells() > 1 || shape.parts().getFirst().kind() == Kind.DATE)
                    && !isSummary(lines.get(line).text(), shape) && !isCarried(lines.get(line).text());
        }).boxed().toList();
        var table = new BitSet();
        candidates.stream()
                .filter(line -> lines.shape(line).count(Kind.AMOUNT) > 0)
                .collect(
                        Collectors.groupingBy(line -> lines.shape(line).key(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(same -> same
                        .size() >= (lines.shape(same.getFirst()).isDistinctive() ? MIN_ROWS : MIN_PLAIN_ROWS))
                .max(Comparator.comparingInt(List::size))
                .ifPresent(same -> {
                    var model = lines.shape(same.getFirst());
                    same.forEach(table::set);
                    candidates.stream().filter(line -> model.admits(lines.shape(line), false)).forEach(table::set);
                });
        return table;
    }

    private String text(int line) {
        return lines.get(line).text();
    }

    /** In a table of texts with wrapped cells, nothing tells the first line of a row from its further lines. */
    private List<Integer> models() {
        boolean wrapped = elements.stream().anyMatch(Element::wraps);
        return rows.stream()
                .filter(line -> lines.shape(line).figures() > 0
                        || lines.shape(line).parts().size() > 1 && (lines.shape(line).isDelimited() || !wrapped))
                .boxed()
                .collect(
                        Collectors.groupingBy(line -> lines.shape(line).key(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(same -> isUsual(lines.shape(same.getFirst()), same.size()))
                .sorted(Comparator.comparingInt(same -> -same.size()))
                .limit(MAX_SHAPES)
                .map(List::getLast)
                .toList();
    }

    private boolean isUsual(LineShape shape, int count) {
        return shape.isDistinctive() && shape.cells() > 1
                || (shape.figures() == 0 ? 2 : USUAL_ONE_OF) * count > elements.size();
    }

    /** In a form, in XML and in JSON, each value of an element has a line of its own, which begins with a label. */
    private Optional<String> commonLabel() {
        var labels = elements.stream().map(element -> label(element.line())).distinct().limit(2).toList();
        return labels.size() == 1 && elements.stream().allMatch(element -> element.first() < element.last())
                && models.stream().map(lines::shape).noneMatch(LineShape::isDistinctive)
                        ? labels.getFirst()
                        : Optional.empty();
    }

    private Optional<String> label(int line) {
        var label = LABEL.matcher(text(line));
        return label.lookingAt() ? Optional.of(label.group()) : Optional.empty();
    }

    private void findLabelled(String label) {
        IntStream.range(0, lines.size())
                .filter(line -> !owned.get(line) && label(line).filter(label::equals).isPresent())
                .forEach(similar::set);
    }

    private void follow(int start, int step) {
        var distinctive = models.stream().filter(line -> lines.shape(line).isDistinctive()).toList();
        int lastRow = start;
        boolean ended = false;
        for (int at = start; at >= 0 && at < lines.size() && !models.isEmpty(); at += step) {
            boolean near = !ended && Math.abs(at - lastRow) <= (lines.onSamePage(at, lastRow) ? gap : MAX_PAGE_GAP);
            if (rows.get(at) || similar.get(at)) {
                lastRow = at;
                ended = false;
            } else if (near || !distinctive.isEmpty()) {
                var shape = lines.shape(at);
                if (!sumsAreRows && near && isSum(at, shape)) {
                    ended = !isCarried(text(at));
                } else if ((near ? resembles(at, models) : resemblesFromAfar(at, distinctive)) && mayBeRow(at, shape)) {
                    similar.set(at);
                    lastRow = at;
                }
            }
        }
    }

    private boolean resembles(int line, List<Integer> others) {
        return others.stream().anyMatch(row -> lines.shape(row).admits(lines.shape(line), lines.onSamePage(row, line)));
    }

    /** Away from the table, a line has to begin as its rows do, and must not belong to the summary of the taxes. */
    private boolean resemblesFromAfar(int line, List<Integer> others) {
        return others.stream()
                .anyMatch(row -> resembles(line, List.of(row))
                        && lines.shape(row).parts().getFirst().kind() == lines.shape(line).parts().getFirst().kind())
                && IntStream.range(Math.max(elements.getLast().line() + 1, line - TAX_LINES), line)
                        .noneMatch(above -> lines.shape(above).figures() == 0 && TAX_HEADING.matcher(text(above)).find()
                                && !header.contains(TextSearch.fold(text(above))));
    }

    private boolean mayBeRow(int line, LineShape shape) {
        return !owned.get(line) && (sumsAreRows || !isSum(line, shape)) && !isCarried(text(line))
                && (taxesAreRows || !TAX.matcher(text(line)).lookingAt())
                && (datesAreRows || shape.count(Kind.DATE) == 0 || line > elements.getFirst().line()
                        || label(line).isEmpty())
                && (shape.figures() > 0 || line > elements.getFirst().line())
                && !header.contains(TextSearch.fold(text(line)))
                && !(line + 1 < lines.size() && text(line).startsWith("|") && RULE.matcher(text(line + 1)).matches());
    }

    private boolean isSum(int line, LineShape shape) {
        return shape.figures() > 0 && shape.parts().getFirst().kind() == Kind.TEXT && SUM.matcher(text(line)).find();
    }

    /** A file may have a second copy of its invoice. A line that is repeated beside the elements is a row of its own. */
    private void dropCopies() {
        var originals = rows.stream().mapToObj(line -> TextSearch.fold(text(line))).collect(Collectors.toSet());
        var pages = rows.stream().mapToObj(line -> lines.get(line).section().index).collect(Collectors.toSet());
        var copies = similar.stream()
                .filter(line -> !pages.contains(lines.get(line).section().index)
                        && originals.contains(TextSearch.fold(text(line))))
                .toArray();
        if (originals.size() == elements.size()
                && IntStream.of(copies).mapToObj(line -> TextSearch.fold(text(line))).distinct().count() == originals
                        .size()) {
            IntStream.of(copies).forEach(similar::clear);
        }
    }
}
