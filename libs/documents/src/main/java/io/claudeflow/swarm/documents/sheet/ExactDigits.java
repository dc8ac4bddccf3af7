package io.claudeflow.swarm.documents.sheet;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/** Puts the digits that a cell's format has rounded away back into the cell's text, so that a cell with 1234.56 does not read 1,235. */
public final class ExactDigits {
    /** A number in any notation, with separators only between its digits. */
    private static final Pattern NUMBER = Pattern.compile("\\d+(?:[.,'’\u00A0\u202F]\\d+)*|[.,]\\d+");
    private static final Pattern SEPARATORS = Pattern.compile("\\D");
    private static final Pattern SIGN = Pattern.compile("[-−(▲△]");
    private static final Pattern EXPONENT_OR_FRACTION = Pattern.compile("\\d[eE][-+]?\\d|\\d */ *\\d");

    private ExactDigits() {}

    /**
     * Returns the text unchanged if it has the whole value. Otherwise it keeps the currency and the unit where that is possible.
     *
     * @param percent whether the format multiplies the value by 100
     */
    public static String restore(String shown, double value, boolean percent) {
        var plain = CellFormats.plain(value);
        if (value == 0 || !Double.isFinite(value)) {
            return shown;
        }
        if (value < 0 && !SIGN.matcher(shown).find() || EXPONENT_OR_FRACTION.matcher(shown).find()) {
            return plain;
        }
        var exact = new BigDecimal(plain).abs().movePointRight(percent ? 2 : 0).stripTrailingZeros();
        var numbers = NUMBER.matcher(shown).results().toList();
        // A phone number or a code has its digits in groups.
        if (exact.scale() <= 0 && SEPARATORS.matcher(shown).replaceAll("").contains(exact.toPlainString())) {
            return shown;
        }
        for (var number : numbers) {
            var text = number.group();
            var digits = new BigDecimal(SEPARATORS.matcher(text).replaceAll(""));
            // The last separator may be one of thousands or the decimal sign.
            int last = Math.max(text.lastIndexOf('.'), text.lastIndexOf(','));
            var asDecimal = digits.movePointLeft(last < 0 ? 0 : text.length() - last - 1);
            if (asDecimal.compareTo(exact) == 0) {
                return shown;
            }
            if (isRounded(exact, digits) || isRounded(exact, asDecimal)) {
                // The dash of a price such as 1,235.- stands for the cents.
                return shown.substring(0, number.start()) + exact.toPlainString()
                        + shown.substring(number.end()).replaceFirst("^[.,][-–—]+", "");
            }
        }
        return plain;
    }

    private static boolean isRounded(BigDecimal exact, BigDecimal shown) {
        return exact.subtract(shown).abs().compareTo(shown.ulp()) < 0;
    }
}
