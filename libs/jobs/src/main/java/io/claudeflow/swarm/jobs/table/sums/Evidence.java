package io.claudeflow.swarm.jobs.table.sums;

import io.claudeflow.swarm.jobs.table.sums.Expression.Field;
import io.claudeflow.swarm.jobs.table.sums.Expression.Sum;
import io.claudeflow.swarm.jobs.table.sums.RuleCheck.Outcome;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What a sample says about one equation. An equation between numbers of n digits holds by chance in about one of 10^n rows, so a few rows with long
 * amounts prove as much as many rows with short ones. A row proves nothing if a term is zero, if two terms cancel out, if a
 * factor is one, or if another row has the same numbers.
 */
final class Evidence {
    /** A rule needs so many more digits than chance accounts for. */
    private static final double MARGIN_DIGITS = 1.5;
    private static final double STRONG_DIGITS = 2.5;
    /** An addition of long amounts is a rule even if a model has got most rows wrong. */
    private static final double MIN_SHARE_IF_STRONG = 0.2;
    private static final double MIN_SHARE = 0.6;
    /** An equation is short if it has at most so many terms, and at most one of them is a sum. */
    private static final int SHORT_TERMS = 3;

    private final RuleCheck check;
    private final NumberFields fields;
    private final List<Outcome> outcomes;
    private final List<Expression> operands;
    private final long holding;

    Evidence(RuleCheck check, NumberFields fields, List<Figures> sample) {
        this.check = check;
        this.fields = fields;
        outcomes = sample.stream().flatMap(record -> check.in(record).stream()).toList();
        // In a running balance, only the amounts are evidence: the positions 1, 2, 3 also grow by the quantity 1.
        operands = check.rule()
                .operands()
                .stream()
                .filter(one -> !check.isRunning() || one instanceof Field && !one.equals(check.rule().right()))
                .toList();
        holding = outcomes.stream().filter(Outcome::holds).count();
    }

    RuleCheck check() {
        return check;
    }

    /** Counts the records or elements in which the equation holds. */
    long holding() {
        return holding;
    }

    /**
     * @param logOfTried the decimal logarithm of the number of such equations that were tried
     * @param covered the operands of the rules that are already chosen. A row in which a new operand only repeats one of them proves nothing, as the sum
     *        of the prices repeats the sum of the amounts while each quantity is one
     */
    boolean provesRule(double logOfTried, Set<Expression> covered, SumVariants variants) {
        long fitting = 0;
        var seen = new HashSet<List<BigDecimal>>();
        int held = 0;
        boolean hasAddition = false;
        double digits = 0;
        for (var outcome : outcomes) {
            var numbers = operands.stream().flatMap(one -> number(one, outcome.figures()).stream()).toList();
            boolean fits = outcome.holds() || variants.fitsRelatedRule(outcome.figures());
            fitting += fits ? 1 : 0;
            if (isTelling(numbers, outcome) && !repeats(outcome.figures(), covered) && seen.add(numbers) && fits) {
                held++;
                digits += numbers.stream().mapToDouble(Evidence::digits).max().orElse(0);
                hasAddition |= isAddition(outcome.figures());
            }
        }
        // A second sum, such as that of the prices, needs more than a few rows that happen to fit.
        hasAddition &= covered.stream().noneMatch(Sum.class::isInstance);
        double share = hasAddition && digits >= STRONG_DIGITS * held ? MIN_SHARE_IF_STRONG : MIN_SHARE;
        // One wrong answer can fulfil a long equation, as a doubled line makes the sum of the lines equal to the net amount, the tax and the total.
        boolean isShort = operands.size() <= SHORT_TERMS && check.rule().all(Sum.class).size() <= 1;
        boolean oneRowIsEnough = (hasAddition || check.multiplies()) && !check.isRunning()
                && (isShort || holding == outcomes.size());
        return held >= (oneRowIsEnough ? 1 : 2) && held >= share * seen.size()
                && fitting >= share * outcomes.size()
                && digits >= STRONG_DIGITS
                && digits >= logOfChoices(seen.size(), held) + logOfTried + MARGIN_DIGITS;
    }

    /** Returns the value of an operand unless it is empty or zero. */
    private Optional<BigDecimal> number(Expression operand, Figures figures) {
        return check.value(operand, figures, Map.of())
                .map(amount -> amount.value().stripTrailingZeros())
                .filter(value -> value.signum() != 0);
    }

    /** A line of a statement has either a debit or a credit. It equals the balance if the previous one is zero. */
    private boolean isTelling(List<BigDecimal> numbers, Outcome outcome) {
        if (check.isRunning()) {
            return !numbers.isEmpty()
                    && numbers.stream().noneMatch(one -> one.abs().compareTo(outcome.given().value().abs()) == 0);
        }
        return numbers.size() == operands.size() && (check.multiplies()
                ? !numbers.contains(BigDecimal.ONE)
                : numbers.size() == 2 || numbers.stream().map(BigDecimal::abs).distinct().count() == numbers.size());
    }

    private boolean repeats(Figures figures, Set<Expression> covered) {
        return !covered.isEmpty() && operands.stream()
                .filter(operand -> !covered.contains(operand))
                .allMatch(operand -> covered.stream()
                        .filter(other -> other.getClass() == operand.getClass())
                        .anyMatch(other -> number(other, figures).equals(number(operand, figures))));
    }

    /** The sum of a single line only equals another field, which says little about the other rows. */
    private boolean isAddition(Figures figures) {
        return !check.multiplies() && check.rule()
                .all(Sum.class)
                .stream()
                .allMatch(sum -> figures.all(fields.scopeOf(sum.summand()))
                        .filter(element -> number(sum.summand(), element).isPresent())
                        .limit(2)
                        .count() > 1);
    }

    /** Round amounts are frequent, so a zero at the end counts half. So does the zero that 8.6 has as an amount. */
    private static double digits(BigDecimal number) {
        return number.precision() + (number.scale() == 1 ? 1 : Math.max(0, -number.scale())) / 2.0;
    }

    /** Returns the decimal logarithm of the number of ways to choose some things among all. */
    static double logOfChoices(int all, int some) {
        return IntStream.range(0, some).mapToDouble(at -> Math.log10((double) (all - at) / (at + 1))).sum();
    }
}
