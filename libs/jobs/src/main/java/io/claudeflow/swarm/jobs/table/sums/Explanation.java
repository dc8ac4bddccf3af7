package io.claudeflow.swarm.jobs.table.sums;

import io.claudeflow.swarm.documents.source.AmountLine;
import io.claudeflow.swarm.jobs.table.sums.Expression.Field;
import io.claudeflow.swarm.jobs.table.sums.Expression.Sum;
import io.claudeflow.swarm.jobs.table.sums.RuleCheck.Outcome;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Looks in one document for the amounts that explain why a rule does not hold, such as a discount, a charge or the rounding of a receipt. A document
 * adds up from top to bottom, so such amounts stand after the rule's terms and before its result.
 */
final class Explanation {
    /** With more amounts or longer combinations, nearly every difference would be explained by chance. */
    private static final int MAX_AMOUNTS = 12;
    private static final int MAX_COMBINED = 3;
    /** An element is looked for in so many lines with its amount, so that a long list of equal amounts takes linear time. */
    private static final int MAX_CANDIDATES = 200;
    private static final BigDecimal CASH_STEP = new BigDecimal("0.05");
    /** An element may have so many further lines above and below its amount. */
    private static final int LINES_OF_ELEMENT = 2;
    /** A price may be that of a hundred or of a thousand units. */
    private static final List<Integer> PRICE_UNITS = List.of(1, 100, 1000);
    private static final double HALF_CENT = 0.005;

    private final List<AmountLine> lines;
    private final NumberFields fields;
    /** The lines that have a number, in ascending order. */
    private final Map<BigDecimal, List<Integer>> linesOfNumber = new HashMap<>();
    private final Set<BigDecimal> percentages = new HashSet<>();

    /** An amount that may be part of a difference. */
    private record Term(BigDecimal amount, boolean adds, boolean subtracts) {}

    Explanation(String text, NumberFields fields) {
        this.fields = fields;
        lines = AmountLine.all(text);
        for (int at = 0; at < lines.size(); at++) {
            for (var number : lines.get(at).numbers()) {
                linesOfNumber.computeIfAbsent(number, _ -> new ArrayList<>()).add(at);
            }
            percentages.addAll(lines.get(at).percentages());
        }
    }

    boolean explains(RuleCheck check, Outcome outcome) {
        var places = linesWith(outcome.given().value());
        if (check.isRunning() || check.result().isEmpty() || places.isEmpty()) {
            return false;
        }
        var sums = check.rule().all(Sum.class);
        var operands = operands(check, outcome);
        if (sums.isEmpty() && !check.scope().isEmpty()) {
            return explainsElement(check, outcome, operands);
        }
        var difference = AmountLine.plain(outcome.difference());
        // A result that lacks exactly one of the record's own amounts is the wrong amount, as the net amount is when it is taken for the total.
        if (outcome.given().value().abs().compareTo(outcome.computed().value().abs()) < 0
                && outcome.figures().numbers().stream().anyMatch(number -> Amount.isNear(number.abs(), difference))) {
            return false;
        } else if (isCashRounding(difference, outcome.given().value())) {
            return true;
        }
        return sums.isEmpty() ? explainsFields(check, outcome) : explainsSum(check, outcome, operands);
    }

    /**
     * Whether the document has the given result and lacks the computed one, so that a term is probably wrong or missing. The sum of a list has to
     * stand in a line for a sum, because that of a single element is also the element's amount.
     */
    boolean supportsGivenResult(RuleCheck check, Outcome outcome) {
        var computed = outcome.computed().value();
        return !linesWith(outcome.given().value()).isEmpty()
                && (check.rule().all(Sum.class).isEmpty() ? linesWith(computed) : summariesWith(computed)).isEmpty();
    }

    /** Many countries round cash to five cents, with or without saying so. Any other rounding has to be printed, but may stand anywhere. */
    private boolean isCashRounding(BigDecimal difference, BigDecimal result) {
        if (result.remainder(CASH_STEP).signum() == 0 && difference.add(difference).compareTo(CASH_STEP) <= 0) {
            return true;
        }
        return (difference.compareTo(CASH_STEP) <= 0
                || difference.compareTo(BigDecimal.ONE) < 0 && Amount.isWhole(result))
                && lines.stream()
                        .flatMap(line -> line.amounts().stream())
                        .anyMatch(amount -> Amount.isNear(amount, difference));
    }

    private boolean explainsFields(RuleCheck check, Outcome outcome) {
        var names = check.rule().withResultLast().left().names().toList();
        var first = names.isEmpty() ? null : outcome.figures().value(names.getFirst());
        if (first == null || linesWith(first).isEmpty()) {
            return false;
        }
        // A first term that no line calls a sum may be the amount of one item. The other items are no charges, and the right term may follow them.
        boolean mayBeItem = summariesWith(first).isEmpty();
        var terms = termsUpToResult(linesWith(first).getFirst(), check, outcome,
                at -> !mayBeItem || lines.get(at).isSummary() || !lines.get(at).isDistinctive());
        var fitting = AmountLine.plain(first.add(outcome.difference()));
        if (mayBeItem && terms.stream().anyMatch(term -> term.amount().equals(fitting))) {
            return false;
        }
        // A tax for which the document prints only its rate leaves the field empty.
        boolean hasEmptyTerm = names.stream().anyMatch(name -> outcome.figures().value(name) == null);
        return addsUp(terms, outcome)
                || hasEmptyTerm && percentages.stream().anyMatch(percent -> isChangedBy(percent, outcome, 1));
    }

    private boolean explainsSum(RuleCheck check, Outcome outcome, List<BigDecimal> operands) {
        return printed(check.rule().all(Sum.class), outcome).filter(list -> !list.lacksOrRepeatsALine(operands))
                .filter(list -> {
                    var terms = new ArrayList<Term>();
                    list.discounts().forEach(amount -> terms.add(new Term(amount, false, true)));
                    terms.addAll(termsUpToResult(list.lastLine() + 1, check, outcome, at -> !list.isLikeElement(at)));
                    return addsUp(terms, outcome);
                })
                .isPresent();
    }

    /** Whether the document shows that the summed list lacks a line, or repeats one. */
    boolean showsWrongList(RuleCheck check, Outcome outcome) {
        return printed(check.rule().all(Sum.class), outcome)
                .filter(list -> list.lacksOrRepeatsALine(operands(check, outcome)))
                .isPresent();
    }

    private static List<BigDecimal> operands(RuleCheck check, Outcome outcome) {
        return values(check.rule().all(Field.class).stream().map(Field::name), outcome.figures()).toList();
    }

    private Optional<PrintedList> printed(List<Sum> sums, Outcome outcome) {
        var amounts = new ArrayList<BigDecimal>();
        var owned = new BitSet();
        var free = new HashMap<BigDecimal, Set<Integer>>();
        for (var sum : sums) {
            outcome.figures().all(fields.scopeOf(sum.summand())).forEach(element -> {
                var own = sum.names().map(element::value).filter(Objects::nonNull).toList();
                if (!own.isEmpty()) {
                    amounts.add(own.getLast());
                    var candidates = free.computeIfAbsent(AmountLine.plain(own.getLast()),
                            amount -> new LinkedHashSet<>(
                                    linesWith(amount).stream().filter(at -> !owned.get(at)).toList()));
                    lineOf(own.getLast(), element, candidates).ifPresent(at -> {
                        owned.set(at);
                        lines.get(at)
                                .numbers()
                                .stream()
                                .map(free::get)
                                .filter(Objects::nonNull)
                                .forEach(some -> some.remove(at));
                    });
                }
            });
        }
        return owned.isEmpty() ? Optional.empty() : Optional.of(new PrintedList(lines, owned, amounts, outcome));
    }

    private Optional<Integer> lineOf(Outcome outcome) {
        return lineOf(outcome.given().value(), outcome.figures(), linesWith(outcome.given().value()));
    }

    /** Returns the one among some lines with the amount that has most of the element's other numbers. */
    private Optional<Integer> lineOf(BigDecimal amount, Figures element, Collection<Integer> candidates) {
        var numbers = element.numbers().stream().map(AmountLine::plain).toList();
        return candidates.stream()
                .limit(MAX_CANDIDATES)
                .max(Comparator.comparing((Integer at) -> !lines.get(at).isSummary())
                        .thenComparing(at -> lines.get(at).amounts().contains(AmountLine.plain(amount)))
                        .thenComparingLong(at -> numbers.stream().filter(lines.get(at).numbers()::contains).count()));
    }

    /** Returns the amounts from a line up to the next place of the result. */
    private List<Term> termsUpToResult(int from, RuleCheck check, Outcome outcome, IntPredicate usable) {
        var operands = operands(check, outcome);
        // If the rule adds a tax itself, another tax is a part that this field lacks.
        var added = check.rule().withResultLast().left().operands().skip(1).filter(Field.class::isInstance);
        boolean hasTax = values(added.flatMap(Expression::names), outcome.figures())
                .anyMatch(value -> summariesWith(value).stream().anyMatch(at -> lines.get(at).isTax()));
        var result = AmountLine.plain(outcome.given().value());
        var terms = new ArrayList<Term>();
        var end = linesWith(result).stream().filter(at -> at >= from).findFirst();
        for (int at = from; end.isPresent() && at <= end.get(); at++) {
            var line = lines.get(at);
            if (usable.test(at) && !(hasTax && line.isTax())) {
                // A tax never lowers a total, so it does not explain a net amount in the place of a total.
                line.amounts()
                        .stream()
                        .takeWhile(amount -> !amount.equals(result))
                        .filter(amount -> !operands.contains(amount)
                                && !amount.equals(AmountLine.plain(outcome.computed().value())))
                        .forEach(amount -> terms.add(new Term(amount, true, !line.isTax())));
            }
        }
        return terms;
    }

    private static boolean addsUp(List<Term> terms, Outcome outcome) {
        var nearest = terms.reversed().stream().filter(term -> term.amount().signum() != 0).limit(MAX_AMOUNTS).toList();
        // In a credit note, the tax has the sign of the other amounts.
        var difference = outcome.given().value().signum() < 0 ? outcome.difference().negate() : outcome.difference();
        return addsUp(nearest, difference, MAX_COMBINED);
    }

    private static boolean addsUp(List<Term> terms, BigDecimal rest, int allowed) {
        for (int at = 0; at < terms.size(); at++) {
            var term = terms.get(at);
            var later = terms.subList(at + 1, terms.size());
            // A cash rounding comes on top of the other amounts.
            int left = allowed - (term.amount().compareTo(CASH_STEP) < 0 ? 0 : 1);
            if (left >= 0 && (term.adds() && isUsedUp(later, rest.subtract(term.amount()), left)
                    || term.subtracts() && isUsedUp(later, rest.add(term.amount()), left))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isUsedUp(List<Term> later, BigDecimal rest, int allowed) {
        return Amount.isNear(rest, BigDecimal.ZERO) || addsUp(later, rest, allowed);
    }

    /** The line of an element may have a discount or a charge of its own, as an amount or as a percentage. */
    private boolean explainsElement(RuleCheck check, Outcome outcome, List<BigDecimal> operands) {
        var difference = AmountLine.plain(outcome.difference());
        // The price in the place of the amount, or a quantity that is wrong by one, is no discount.
        if (Collections.frequency(operands, AmountLine.plain(outcome.given().value())) > 1
                || operands.contains(difference)) {
            return false;
        }
        int line = lineOf(outcome).orElseThrow();
        if (around(line).stream().anyMatch(one -> one.amounts().contains(difference))) {
            return true;
        }
        return check.multiplies() && Stream
                .of(Stream.of(BigDecimal.ZERO), percentages.stream(),
                        lines.get(line).numbers().stream().filter(number -> !operands.contains(number)))
                .flatMap(some -> some)
                .anyMatch(percent -> PRICE_UNITS.stream().anyMatch(unit -> isChangedBy(percent, outcome, unit)));
    }

    /** Whether the document itself shows an element's factors beside a smaller amount, as a receipt does for an offer. */
    boolean showsReducedPrice(RuleCheck check, Outcome outcome) {
        var operands = operands(check, outcome);
        return outcome.difference().signum() < 0 && lineOf(outcome)
                .filter(line -> operands.stream()
                        .allMatch(number -> around(line).stream().anyMatch(one -> one.numbers().contains(number))))
                .isPresent();
    }

    /**
     * Whether the first term equals the result because it includes the other terms, as the subtotal of a receipt may include the tax. The document then
     * shows that amount as two sums. It shows neither the computed amount nor such a large sum, and the amount without the tax at most afterwards.
     */
    boolean showsIncludedTerms(RuleCheck check, Outcome outcome) {
        if (check.multiplies() || !check.scope().isEmpty() || !check.rule().all(Sum.class).isEmpty()) {
            return false;
        }
        var result = AmountLine.plain(outcome.given().value());
        var computed = AmountLine.plain(outcome.computed().value());
        var places = summariesWith(result);
        return values(check.rule().withResultLast().left().names().limit(1), outcome.figures()).anyMatch(result::equals)
                && places.size() > 1 && linesWith(computed).isEmpty()
                && linesWith(outcome.given().value().add(outcome.difference())).stream()
                        .allMatch(at -> at >= places.get(1))
                && lines.stream()
                        .filter(AmountLine::isSummary)
                        .flatMap(line -> line.amounts().stream())
                        .allMatch(amount -> amount.add(CASH_STEP).compareTo(computed) < 0);
    }

    private List<AmountLine> around(int line) {
        return lines.subList(Math.max(0, line - LINES_OF_ELEMENT), Math.min(lines.size(), line + LINES_OF_ELEMENT + 1));
    }

    /** Whether the result is the computed amount with a percentage added or taken off. The sign is left out, because credit notes differ in it. */
    private static boolean isChangedBy(BigDecimal percent, Outcome outcome, int unit) {
        double rate = percent.doubleValue() / 100;
        double computed = Math.abs(outcome.computed().value().doubleValue()) / unit;
        double given = Math.abs(outcome.given().value().doubleValue());
        return rate <= 1 && DoubleStream.of(1 - rate, 1 + rate, 1 / (1 + rate))
                .anyMatch(factor -> Math.abs(computed * factor - given) <= outcome.computed().error() / unit
                        + 2 * HALF_CENT);
    }

    private static Stream<BigDecimal> values(Stream<String> names, Figures figures) {
        return names.flatMap(name -> Stream.ofNullable(figures.value(name))).map(AmountLine::plain);
    }

    private List<Integer> linesWith(BigDecimal number) {
        return linesOfNumber.getOrDefault(AmountLine.plain(number), List.of());
    }

    /** Returns the lines that have the amount and the word for a sum, a subtotal or a tax. */
    private List<Integer> summariesWith(BigDecimal amount) {
        return linesWith(amount).stream()
                .filter(at -> lines.get(at).isSummary() || lines.get(at).isSubtotal())
                .filter(at -> lines.get(at).amounts().contains(AmountLine.plain(amount)))
                .toList();
    }
}
