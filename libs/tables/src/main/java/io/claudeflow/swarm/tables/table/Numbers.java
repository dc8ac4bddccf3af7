package io.claudeflow.swarm.tables.table;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads numbers with a decimal point or comma, grouped digits, and a sign of currency or percent. */
final class Numbers {
    private static final Set<String> MISSING = Set.of("", "-", ".", "..", "--", "?", "na", "n/a", "#n/a", "nan", "null",
            "none");
    private static final Pattern DECORATION = Pattern.compile("[\\p{Sc}%]|(?<=[0-9])[ '\u2019](?=[0-9]{3}\\b)");
    private static final Pattern WITH_POINT = Pattern
            .compile("[-+]?([1-9][0-9]{0,2}(,[0-9]{3})+(\\.[0-9]*)?|[0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][-+]?[0-9]+)?");
    private static final Pattern WITH_COMMA = Pattern
            .compile("[-+]?([1-9][0-9]{0,2}(\\.[0-9]{3})+(,[0-9]*)?|[0-9]+,?[0-9]*|,[0-9]+)([eE][-+]?[0-9]+)?");

    private Numbers() {}

    static boolean missing(String cell) {
        return MISSING.contains(cell.toLowerCase(Locale.ROOT));
    }

    static boolean isNumber(String cell) {
        return fits(cell, CsvOptions.Decimal.POINT) || fits(cell, CsvOptions.Decimal.COMMA);
    }

    static boolean fits(String cell, CsvOptions.Decimal decimal) {
        return (decimal == CsvOptions.Decimal.POINT ? WITH_POINT : WITH_COMMA).matcher(bare(cell)).matches();
    }

    /** The decimal separator, if the cell can be read with only one of them. */
    static Optional<CsvOptions.Decimal> evidence(String cell) {
        boolean point = fits(cell, CsvOptions.Decimal.POINT);
        return point == fits(cell, CsvOptions.Decimal.COMMA)
                ? Optional.empty()
                : Optional.of(point ? CsvOptions.Decimal.POINT : CsvOptions.Decimal.COMMA);
    }

    /** The cell has to {@link #fits fit}. */
    static double parse(String cell, CsvOptions.Decimal decimal) {
        var bare = bare(cell);
        return Double.parseDouble(
                decimal == CsvOptions.Decimal.POINT ? bare.replace(",", "") : bare.replace(".", "").replace(',', '.'));
    }

    private static String bare(String cell) {
        var bare = DECORATION.matcher(Unit.removed(cell)).replaceAll("").replace('\u2212', '-').strip();
        return bare.startsWith("(") && bare.endsWith(")") ? "-" + bare.substring(1, bare.length() - 1) : bare;
    }
}
