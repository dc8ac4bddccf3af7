package io.claudeflow.swarm.documents.source;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The numbers in one line of a document. They have neither a sign nor zeros at their end, and an ambiguous one such as 1.234 has both readings.
 *
 * @param amounts the numbers that are written as money is, in their order
 * @param deducted the line's last amount if it has a minus, and otherwise zero
 * @param figures how many of the line's cells are numbers or dates
 * @param isDistinctive whether the line looks like a row of a table wherever it stands
 * @param isSummary whether the line has the word for a sum or a tax
 * @param isSubtotal whether the line has the word for a subtotal, which further items may follow
 */
public record AmountLine(Set<BigDecimal> numbers, List<BigDecimal> amounts, BigDecimal deducted,
        Set<BigDecimal> percentages, int figures, boolean hasDate, boolean isDistinctive, boolean isSummary,
        boolean isSubtotal, boolean isTax) {
    private static final int MAX_LINE_CHARS = 2_000;
    private static final Pattern NUMERAL = Pattern.compile(
            "(?<currency>\\p{Sc}\\h?)?(?<![\\d.,])(?<digits>\\d{1,3}(?:\\h\\d{3}){1,4}[.,]\\d\\d\\b|\\.?\\d++(?:[.,'’]\\d++){0,6}+)"
                    + "(?=(?<percent>\\h?%)|(?<unit>\\h?\\p{Sc}(?!\\h?\\d))|(?<end>\\D{0,4}$)|)");
    private static final Pattern CENTS = Pattern.compile("[.,]\\d\\d(?![\\d.,/]?\\d)");

    /** Returns a number in the form in which a line has it. */
    public static BigDecimal plain(BigDecimal number) {
        return number.abs().stripTrailingZeros();
    }

    /** Returns the lines of a text that are not blank. */
    public static List<AmountLine> all(String text) {
        var plain = Section.withPlainSeparators(text);
        boolean hasCents = CENTS.matcher(plain).find();
        return plain.lines()
                .filter(line -> !line.isBlank())
                .map(line -> of(Characters.slice(line, 0, MAX_LINE_CHARS), hasCents))
                .toList();
    }

    /** @param hasCents false if the document writes whole amounts, so that any number at the end of a line may be one */
    private static AmountLine of(String line, boolean hasCents) {
        var numbers = new HashSet<BigDecimal>();
        var amounts = new ArrayList<BigDecimal>();
        var percentages = new HashSet<BigDecimal>();
        var deducted = BigDecimal.ZERO;
        for (var numeral = NUMERAL.matcher(line); numeral.find();) {
            var digits = numeral.group("digits");
            var readings = readings(digits);
            numbers.addAll(readings);
            // "2 150,00" may be a quantity and a price.
            Stream.of(digits.split("\\h", 2)).map(AmountLine::readings).forEach(numbers::addAll);
            if (numeral.group("percent") != null) {
                percentages.addAll(readings);
            } else if (CENTS.matcher(digits).find() || numeral.group("currency") != null
                    || numeral.group("unit") != null || !hasCents && numeral.group("end") != null) {
                amounts.addAll(readings);
                boolean positive = Sign.of(line, numeral.start("digits"), numeral.end("digits")).positive();
                deducted = positive || readings.isEmpty() ? BigDecimal.ZERO : readings.getFirst();
            }
        }
        var shape = LineShape.of(line);
        return new AmountLine(numbers, amounts, deducted, percentages, (int) shape.figures(),
                shape.count(LineShape.Kind.DATE) > 0,
                shape.isDistinctive(), !amounts.isEmpty() && SimilarLines.namesSumOrTax(line),
                !amounts.isEmpty() && SimilarLines.namesSubtotal(line), SimilarLines.namesTax(line));
    }

    private static List<BigDecimal> readings(String numeral) {
        return numeral.length() > NumberSearch.MAX_CHARS
                ? List.of()
                : Stream.of(Notation.values())
                        .flatMap(notation -> notation.read(numeral).stream())
                        .map(BigDecimal::stripTrailingZeros)
                        .distinct()
                        .toList();
    }
}
