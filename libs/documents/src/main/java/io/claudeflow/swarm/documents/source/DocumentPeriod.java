package io.claudeflow.swarm.documents.source;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The complete dates of a file, which give a year to the dates that have none. On a statement of January 2024, 14 DEC is in 2023. */
final class DocumentPeriod {
    private static final int DAYS_OF_A_YEAR = 366;

    private final NavigableSet<LocalDate> dates = new TreeSet<>();

    void add(LocalDate date) {
        dates.add(date);
    }

    boolean isEmpty() {
        return dates.isEmpty();
    }

    /** Whether a date that is written without a year may be this one. Call it after the last {@link #add}. */
    boolean fits(LocalDate day) {
        long distance = distance(day);
        boolean near = distance <= DAYS_OF_A_YEAR / 2 && distance <= distance(day.minusYears(1))
                && distance <= distance(day.plusYears(1));
        // A statement of a whole year may have only the date of its end.
        return near || !dates.isEmpty() && day.getYear() == dates.last().getYear() && !day.isAfter(dates.last());
    }

    /** The days to the nearest complete date. It is 0 inside a period of up to a year. */
    private long distance(LocalDate day) {
        var before = dates.floor(day);
        var after = dates.ceiling(day);
        long since = before == null ? Integer.MAX_VALUE : ChronoUnit.DAYS.between(before, day);
        long until = after == null ? Integer.MAX_VALUE : ChronoUnit.DAYS.between(day, after);
        return since + until <= DAYS_OF_A_YEAR ? 0 : Math.min(since, until);
    }
}
