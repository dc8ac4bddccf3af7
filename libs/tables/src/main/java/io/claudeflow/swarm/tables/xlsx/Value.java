package io.claudeflow.swarm.tables.xlsx;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.regex.Pattern;

/**
 * What a cell holds. A date is a number.
 *
 * @param text the value as a text. A truth value is {@code true} or {@code false}
 */
public record Value(Kind kind, String text) {
    public static final Value EMPTY = new Value(Kind.EMPTY, "");
    /** Excel and LibreOffice keep no more digits of a number. */
    private static final MathContext DIGITS = new MathContext(15);
    /** Spreadsheet programs drop or change these characters when they save a text. */
    private static final Pattern FRAGILE = Pattern
            .compile("[\\p{Cc}\\p{Cs}\\x{FFFD}-\\x{FFFF}\\x{2028}\\x{2029}]|_x005F(?=_)|_x00[01]\\p{XDigit}_");

    public enum Kind {
        EMPTY,
        TEXT,
        NUMBER,
        TRUTH,
        ERROR
    }

    public static Value of(String text) {
        return text.isEmpty() ? EMPTY : new Value(Kind.TEXT, text);
    }

    public static Value of(double number) {
        return new Value(Kind.NUMBER, BigDecimal.valueOf(number).stripTrailingZeros().toPlainString());
    }

    public static Value of(boolean truth) {
        return new Value(Kind.TRUTH, Boolean.toString(truth));
    }

    public boolean isEmpty() {
        return kind == Kind.EMPTY;
    }

    /** Returns the value in a form that is the same after any program has saved it. */
    public Value normal() {
        if (kind == Kind.NUMBER && text.length() > DIGITS.getPrecision()) {
            return new Value(kind, new BigDecimal(text).round(DIGITS).stripTrailingZeros().toPlainString());
        } else if (kind == Kind.TEXT && !isPlain()) {
            return of(SharedTexts.decoded(FRAGILE.matcher(text).replaceAll("")).strip());
        }
        return this;
    }

    private boolean isPlain() {
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) < ' ' || text.charAt(at) > '~') {
                return false;
            }
        }
        return !text.startsWith(" ") && !text.endsWith(" ") && !text.contains("_x");
    }

    public boolean sameAs(Value other) {
        return equals(other) || normal().equals(other.normal());
    }
}
