package io.claudeflow.swarm.jobs.table.sums;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/**
 * A decimal number that may have been rounded.
 *
 * @param error by how much the number may differ from its unrounded value
 */
record Amount(BigDecimal value, double error) {
    private static final double HALF_CENT = 0.005;
    /** The errors of many lines mostly cancel out, and the amounts of a statement are not rounded at all. */
    private static final double MAX_ERROR_OF_SUM = 0.02;
    /** A factor such as the rate 0.19 is exact, although it has as few digits as a rounded price. */
    private static final double MAX_RELATIVE_ERROR = 0.005;
    private static final double EPSILON = 1e-9;
    private static final int SHOWN_DECIMALS = 4;

    static Amount exact(BigDecimal value) {
        return new Amount(value, 0);
    }

    /** An answer need not keep the zeros of 22.00, so every number counts as having at least two decimals. */
    static Amount rounded(BigDecimal value) {
        return new Amount(value, value.scale() <= 2 ? HALF_CENT : Math.pow(10, -value.scale()) / 2);
    }

    static Amount sum(List<Amount> amounts) {
        return new Amount(amounts.stream().map(Amount::value).reduce(BigDecimal.ZERO, BigDecimal::add),
                Math.min(MAX_ERROR_OF_SUM, amounts.stream().mapToDouble(Amount::error).sum()));
    }

    /** Whether two amounts differ by at most a cent. */
    static boolean isNear(BigDecimal one, BigDecimal other) {
        return rounded(one).matches(rounded(other));
    }

    static boolean isWhole(BigDecimal number) {
        return number.scale() <= 0 || number.stripTrailingZeros().scale() <= 0;
    }

    /** Returns nothing for a division by zero. */
    Optional<Amount> with(char operator, Amount other) {
        return switch (operator) {
            case '+' -> Optional.of(new Amount(value.add(other.value), error + other.error));
            case '-' -> Optional.of(new Amount(value.subtract(other.value), error + other.error));
            case '*' -> Optional.of(scaled(value.multiply(other.value, MathContext.DECIMAL128), other));
            default -> other.value.signum() == 0
                    ? Optional.empty()
                    : Optional.of(scaled(value.divide(other.value, MathContext.DECIMAL128), other));
        };
    }

    private Amount scaled(BigDecimal result, Amount other) {
        double relative = Math.min(MAX_RELATIVE_ERROR, relativeError() + other.relativeError());
        return new Amount(result, HALF_CENT + relative * Math.abs(result.doubleValue()));
    }

    /** A whole factor, such as a quantity, is exact. */
    private double relativeError() {
        return isWhole(value) ? 0 : error / Math.abs(value.doubleValue());
    }

    /** Whether rounding can account for the difference between the two amounts. */
    boolean matches(Amount other) {
        return Math.abs(value.subtract(other.value).doubleValue()) <= error + other.error + EPSILON;
    }

    /** Returns the number for a message, with at least two decimals unless the caller wants a whole number. */
    String text(boolean whole) {
        var shown = value.setScale(SHOWN_DECIMALS, RoundingMode.HALF_UP).stripTrailingZeros();
        return (whole ? shown : shown.setScale(Math.max(2, shown.scale()), RoundingMode.UNNECESSARY)).toPlainString();
    }
}
