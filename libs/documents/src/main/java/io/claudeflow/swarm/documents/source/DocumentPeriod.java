package io.claudeflow.swarm.documents.source;

import java.time.LocalDate;
import java.time.Month;
import java.time.MonthDay;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The complete dates of a file, which give a year to the dates that have none. On a statement of January 2024, 14 DEC is in 2023. */
final class DocumentPeriod {
    private static final int HALF_A_YEAR = 182;
    private static final MonthDay END_OF_YEAR = MonthDay.of(Month.DECEMBER, 31);
    private static final int LABEL_CHARS = 40;
    /** The label of a date that says nothing about the time of its document. */
    private static final Pattern VALIDITY = Pattern
            .compile("(?iu)\\b(?:v[aá]lid[eoa]?|exp|expir[a-z]*|gültig|valable|geldig|since|seit)\\b[^\\n]*\\z");
    private static final Pattern UP_TO = Pattern
            .compile("(?i)\\h{0,3}(?:[-–—~]|to|through|thru|until|bis(?: zum)?|a[ul]?|tot|t/m)\\h{0,3}(?=[\\p{L}\\d])");

    private final NavigableSet<LocalDate> dates = new TreeSet<>();
    /** The last days of the stated periods of up to a year, by their first days. */
    private final NavigableMap<LocalDate, LocalDate> ranges = new TreeMap<>();
    private final Map<Offset, LocalDate> byStart = new HashMap<>();
    /** The dates that begin a period, by the offset at which its last day would stand. */
    private final Map<Offset, LocalDate> byContinuation = new HashMap<>();

    private record Offset(int section, int at) {}

    /** Dates may be added in any order. Of several readings of one place, the first may belong to a stated period. */
    void add(LocalDate date, Section section, int start, int end) {
        var text = section.text;
        if (VALIDITY.matcher(text).region(Math.max(0, start - LABEL_CHARS), start).find()) {
            return;
        }
        dates.add(date);
        var own = new Offset(section.index, start);
        if (byStart.putIfAbsent(own, date) != null) {
            return;
        }
        addRange(byContinuation.get(own), date);
        var upTo = UP_TO.matcher(text).region(end, text.length());
        if (upTo.lookingAt()) {
            var next = new Offset(section.index, upTo.end());
            byContinuation.put(next, date);
            addRange(date, byStart.get(next));
        }
    }

    private void addRange(@Nullable LocalDate first, @Nullable LocalDate last) {
        if (first != null && last != null && first.isBefore(last) && !last.isAfter(first.plusYears(1))) {
            ranges.merge(first, last, (one, other) -> one.isAfter(other) ? one : other);
        }
    }

    boolean isEmpty() {
        return dates.isEmpty();
    }

    /** Whether a date that is written without a year is this one. No year fits if the file's dates suggest two years in a row. */
    boolean fits(LocalDate day) {
        var before = day.minusYears(1);
        var after = day.plusYears(1);
        Predicate<LocalDate> suggested = isInRange(before) || isInRange(day) || isInRange(after)
                ? this::isInRange
                : this::isNear;
        return suggested.test(day) && !suggested.test(before) && !suggested.test(after);
    }

    private boolean isInRange(LocalDate day) {
        return ranges.subMap(day.minusYears(1), true, day, true)
                .values()
                .stream()
                .anyMatch(last -> !last.isBefore(day));
    }

    /** A statement of a whole year may have only the date of its end. */
    private boolean isNear(LocalDate day) {
        return !dates.subSet(day.minusDays(HALF_A_YEAR), true, day.plusDays(HALF_A_YEAR), true).isEmpty()
                || !dates.isEmpty() && dates.last().equals(END_OF_YEAR.atYear(day.getYear()));
    }
}
