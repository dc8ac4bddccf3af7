package io.claudeflow.swarm.jobs.table.sums;

import io.claudeflow.swarm.documents.source.AmountLine;
import io.claudeflow.swarm.jobs.table.sums.RuleCheck.Outcome;
import java.math.BigDecimal;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The lines of a document that show a list whose sum differs from the rule's result. It tells a line that the answer lacks from a discount or a charge. */
final class PrintedList {
    /** A line with so many figures may be an element, even if the other elements have more. */
    private static final int ROW_FIGURES = 3;

    private final List<AmountLine> lines;
    private final BitSet owned;
    private final List<BigDecimal> amounts;
    private final Outcome outcome;
    private final int last;
    private final int figures;
    /** The first line after the elements that shows their sum, or the number of lines. */
    private final int subtotal;
    /** The first line after the elements that shows any sum, or the number of lines. */
    private final int end;
    /** On a plain receipt, a discount looks like an element. But an element that is missing among positive amounts cannot make the sum too large. */
    private final boolean mayHaveDiscounts;

    /**
     * @param owned the lines of the answer's elements; at least one
     * @param amounts the summed value of each element
     */
    PrintedList(List<AmountLine> lines, BitSet owned, List<BigDecimal> amounts, Outcome outcome) {
        this.lines = lines;
        this.owned = owned;
        this.amounts = amounts;
        this.outcome = outcome;
        last = owned.length() - 1;
        figures = owned.stream().map(at -> lines.get(at).figures()).reduce(ROW_FIGURES, Math::min);
        var sum = AmountLine.plain(outcome.computed().value());
        subtotal = firstAfterElements(line -> line.amounts().contains(sum) && (amounts.size() > 1 || line.isSummary()));
        end = Math.min(subtotal, firstAfterElements(AmountLine::isSummary));
        mayHaveDiscounts = outcome.difference().signum() < 0
                && amounts.stream().allMatch(amount -> amount.signum() >= 0)
                && owned.stream().noneMatch(at -> lines.get(at).hasDate());
    }

    private int firstAfterElements(Predicate<AmountLine> wanted) {
        return IntStream.range(last + 1, lines.size())
                .filter(at -> wanted.test(lines.get(at)))
                .findFirst()
                .orElse(lines.size());
    }

    int lastLine() {
        return last;
    }

    /** Whether a line has the shape of the elements, although no element of the answer comes from it. */
    boolean isLikeElement(int at) {
        var line = lines.get(at);
        // A discount or a charge has a single figure, or a percentage beside it.
        boolean hasShape = line.figures() >= figures || line.figures() > 1 && line.percentages().isEmpty();
        return !owned.get(at) && hasShape && !line.isSummary() && (at < end || at < subtotal && line.isDistinctive());
    }

    /**
     * Whether one more line of the document, or one repeated element fewer, gives the rule's result or another sum that the document prints. The list is
     * then wrong, whatever else adds up to the difference.
     *
     * @param operands the values of the rule's fields, which are no lines
     */
    boolean lacksOrRepeatsALine(List<BigDecimal> operands) {
        var lacking = amountsOf(IntStream.range(0, lines.size()).filter(this::isLikeElement))
                .filter(amount -> !operands.contains(amount))
                .flatMap(amount -> mayHaveDiscounts ? Stream.of(amount) : Stream.of(amount, amount.negate()));
        var seen = new HashSet<BigDecimal>();
        var repeated = amounts.stream().filter(amount -> !seen.add(AmountLine.plain(amount))).map(BigDecimal::negate);
        // A document that prints the sum of the answer's elements has no other subtotal to offer.
        var subtotals = amountsOf(IntStream.range(last, subtotal < lines.size() ? last : lines.size()))
                .collect(Collectors.toSet());
        var computed = outcome.computed().value();
        return Stream.concat(lacking, repeated)
                .filter(change -> change.signum() != 0)
                .map(computed::add)
                .anyMatch(sum -> Amount.isNear(sum, outcome.given().value())
                        || sum.signum() == computed.signum() && subtotals.contains(AmountLine.plain(sum)));
    }

    /** Returns the amounts among the elements that may have been taken off, and last the sum of those with a minus, as there may be many. */
    Stream<BigDecimal> discounts() {
        var places = IntStream.range(owned.nextSetBit(0), end)
                .filter(at -> outcome.difference().signum() < 0 && !owned.get(at)
                        && (isLikeElement(at) ? mayHaveDiscounts : at < last))
                .toArray();
        var deducted = IntStream.of(places)
                .mapToObj(at -> lines.get(at).deducted())
                .filter(amount -> amount.signum() > 0)
                .toList();
        return Stream.concat(amountsOf(IntStream.of(places)),
                deducted.stream().reduce(BigDecimal::add).filter(_ -> deducted.size() > 1).stream());
    }

    private Stream<BigDecimal> amountsOf(IntStream some) {
        return some.mapToObj(lines::get).flatMap(line -> line.amounts().stream());
    }
}
