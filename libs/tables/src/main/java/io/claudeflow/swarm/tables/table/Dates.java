package io.claudeflow.swarm.tables.table;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads dates and times as ISO 8601, spreadsheets and people write them. A time without a zone counts as UTC. */
public final class Dates {
    public static final int DAY = 86_400;
    private static final Pattern TIME = Pattern.compile(
            "(?:^|[T ,]+)([0-9]{1,2}):([0-9]{2})(?::([0-9]{2}(?:[.,][0-9]+)?))? ?([AP]M)? ?(?:Z|UTC|GMT|([-+][0-9]{2}(?::?[0-9]{2})?))?$",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern YEAR_FIRST = Pattern
            .compile("([0-9]{4})(?:-([0-9]{2})|[-/.]([0-9]{1,2})[-/.]([0-9]{1,2}))");
    private static final Pattern YEAR_LAST = Pattern.compile("([0-9]{1,2})([-/.])([0-9]{1,2})\\2([0-9]{4}|[0-9]{2})");
    private static final Pattern DAY_AND_NAME = Pattern
            .compile("(?:([0-9]{1,2})\\.?[- ])?([A-Za-z]{3,9})\\.?[- ]([0-9]{4}|[0-9]{2})");
    private static final Pattern NAME_AND_DAY = Pattern.compile("([A-Za-z]{3,9})\\.? ([0-9]{1,2}),? ([0-9]{4})");
    /** A year of two digits is in this century below this number, as in POSIX. */
    private static final int PIVOT = 69;
    /** A spreadsheet's number for 1970-01-01. */
    private static final int SPREADSHEET_EPOCH = 25_569;

    private Dates() {}

    static boolean isDate(String cell) {
        return Stream.of(CsvOptions.DateOrder.values()).anyMatch(order -> seconds(cell, order).isPresent());
    }

    /** Whether the cell is two different dates, depending on the order. With dots, the day always comes first. */
    static boolean ambiguous(String cell) {
        return !seconds(cell, CsvOptions.DateOrder.DMY).equals(seconds(cell, CsvOptions.DateOrder.MDY));
    }

    /** Seconds since 1970; empty if the cell is no valid date or time. A time alone is on the first day. */
    static OptionalDouble seconds(String cell, CsvOptions.DateOrder order) {
        try {
            var time = TIME.matcher(cell);
            if (!time.find()) {
                return date(cell, order).stream().mapToDouble(day -> day.toEpochDay() * DAY).findFirst();
            }
            int hour = Integer.parseInt(time.group(1));
            hour = time.group(4) == null ? hour : hour % 12 + (time.group(4).equalsIgnoreCase("PM") ? 12 : 0);
            double ofDay = hour * 3_600 + Integer.parseInt(time.group(2)) * 60
                    + (time.group(3) == null ? 0 : Double.parseDouble(time.group(3).replace(',', '.')))
                    - (time.group(5) == null ? 0 : ZoneOffset.of(time.group(5)).getTotalSeconds());
            var day = time.start() == 0 ? Optional.of(LocalDate.EPOCH) : date(cell.substring(0, time.start()), order);
            return day.stream().mapToDouble(one -> one.toEpochDay() * DAY + ofDay).findFirst();
        } catch (DateTimeException invalid) {
            return OptionalDouble.empty();
        }
    }

    private static Optional<LocalDate> date(String text, CsvOptions.DateOrder order) {
        var parts = YEAR_FIRST.matcher(text);
        if (parts.matches()) {
            return Optional.of(date(parts.group(1), Integer.parseInt(parts.group(parts.group(2) == null ? 3 : 2)),
                    parts.group(4)));
        }
        if (parts.usePattern(YEAR_LAST).matches()) {
            boolean dayFirst = order == CsvOptions.DateOrder.DMY || parts.group(2).equals(".");
            return Optional.of(date(parts.group(4), Integer.parseInt(parts.group(dayFirst ? 3 : 1)),
                    parts.group(dayFirst ? 1 : 3)));
        }
        if (parts.usePattern(DAY_AND_NAME).matches()) {
            return month(parts.group(2)).map(month -> date(parts.group(3), month, parts.group(1)));
        }
        return parts.usePattern(NAME_AND_DAY).matches()
                ? month(parts.group(1)).map(month -> date(parts.group(3), month, parts.group(2)))
                : Optional.empty();
    }

    private static LocalDate date(String year, int month, @Nullable String day) {
        int number = Integer.parseInt(year);
        return LocalDate.of(year.length() > 2 ? number : number + (number < PIVOT ? 2_000 : 1_900), month,
                day == null ? 1 : Integer.parseInt(day));
    }

    private static Optional<Integer> month(String name) {
        return Stream.of(Month.values())
                .filter(month -> month.name().startsWith(name.toUpperCase(Locale.ROOT)))
                .map(Month::getValue)
                .findFirst();
    }

    /** Unix times from 1973 on in seconds, milliseconds, microseconds or nanoseconds, as seconds; empty for other numbers. */
    public static Optional<double[]> fromUnix(double[] values) {
        return DoubleStream.of(1, 1e3, 1e6, 1e9)
                .filter(unit -> Arrays.stream(values).allMatch(value -> value >= 1e8 * unit && value < 1e10 * unit))
                .mapToObj(unit -> Arrays.stream(values).map(value -> value / unit).toArray())
                .findFirst();
    }

    /** A spreadsheet's numbers of the days from 1982 to 2119, as seconds; empty for other numbers. */
    public static Optional<double[]> fromSpreadsheet(double[] values) {
        return Arrays.stream(values).allMatch(value -> value >= 30_000 && value < 80_000)
                ? Optional.of(Arrays.stream(values)
                        .map(value -> Math.round((value - SPREADSHEET_EPOCH) * DAY * 1e3) / 1e3)
                        .toArray())
                : Optional.empty();
    }
}
