package io.claudeflow.swarm.tables.series;

import io.claudeflow.swarm.tables.table.Dates;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.stream.Collectors;

/**
 * The equal steps on which the rows of a series lie.
 *
 * @param first the position of the first step, in the unit
 * @param stride the length of a step, in the unit
 */
public record TimeAxis(Unit unit, double first, double stride) {
    /** The axis of a series without times: its steps count from 1. */
    static final TimeAxis COUNTED = new TimeAxis(Unit.NUMBER, 1, 1);
    /** 1970-01-01 was this many days after a Monday. */
    private static final int THURSDAY = 3;
    private static final int WEEK = 7;
    private static final int WORKING_WEEK = 5;
    /** A daily series without weekends counts in working days if it has at least this many rows. */
    private static final int TWO_WEEKS = 10;

    /** What positions on an axis count. */
    public enum Unit {
        NUMBER,
        SECOND,
        WORKING_DAY,
        MONTH,
        MONTH_END;

        /** The unit in which these times, in seconds since 1970, have equal steps. */
        static Unit of(double[] seconds) {
            var dates = Arrays.stream(seconds).distinct().mapToObj(Unit::date).toList();
            if (dates.stream().distinct().count() < dates.size() || dates.size() < 2) {
                return SECOND;
            }
            if (dates.stream().allMatch(date -> date.getDayOfMonth() == date.lengthOfMonth())) {
                return MONTH_END;
            }
            if (dates.stream().map(LocalDate::getDayOfMonth).distinct().count() == 1) {
                return MONTH;
            }
            var days = dates.stream().map(LocalDate::getDayOfWeek).collect(Collectors.toSet());
            return dates.size() >= TWO_WEEKS && days.equals(EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY))
                    ? WORKING_DAY
                    : SECOND;
        }

        /** The position of a time. The fraction of a MONTH holds the day, in hundredths. */
        double position(double seconds) {
            long days = date(seconds).toEpochDay() + THURSDAY;
            long months = date(seconds).getYear() * 12L + date(seconds).getMonthValue() - 1;
            return switch (this) {
                case NUMBER, SECOND -> seconds;
                case WORKING_DAY -> (double) (Math.floorDiv(days, WEEK) * WORKING_WEEK + Math.floorMod(days, WEEK));
                case MONTH -> months + date(seconds).getDayOfMonth() / 100.0;
                case MONTH_END -> (double) months;
            };
        }

        private static LocalDate date(double seconds) {
            return LocalDate.ofEpochDay((long) Math.floor(seconds / Dates.DAY));
        }
    }

    /** The date, time or number of a step, which may lie beyond the series. */
    public String label(int step) {
        double position = first + step * stride;
        long whole = Math.round(position);
        return switch (unit) {
            case NUMBER -> new BigDecimal(position, MathContext.DECIMAL64).stripTrailingZeros().toPlainString();
            case SECOND ->
                time(Instant.ofEpochMilli(Math.round(position * 1e3)).atOffset(ZoneOffset.UTC).toLocalDateTime());
            case WORKING_DAY -> LocalDate
                    .ofEpochDay(
                            Math.floorDiv(whole, WORKING_WEEK) * WEEK + Math.floorMod(whole, WORKING_WEEK) - THURSDAY)
                    .toString();
            case MONTH -> LocalDate.of(0, 1, (int) Math.round(100 * (position - whole))).plusMonths(whole).toString();
            case MONTH_END -> YearMonth.of(0, 1).plusMonths(whole).atEndOfMonth().toString();
        };
    }

    private String time(LocalDateTime time) {
        return stride % Dates.DAY == 0 && first % Dates.DAY == 0
                ? time.toLocalDate().toString()
                : time.toString().replace('T', ' ');
    }
}
