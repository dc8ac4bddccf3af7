package io.claudeflow.swarm.documents.source;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.LocalDate;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The order in which an answer has read the day and the month of a date such as 06/10/2026. */
public record DateOrder(String separator, boolean dayFirst) {
    /** The doubt about a date that has two readings. It is stored with the sources of an item, and a table recognizes it. */
    public static final String OPEN = "nothing shows whether the day or the month comes first";
    /** The doubt about a date that has two readings, if the answer has the one that is usual in the document's country. It is stored too. */
    public static final String USUAL = "only the currency or the address suggests whether the day or the month comes first";
    /** The doubt about a date that has two readings, if the answer lacks the one that is usual in the document's country. It is stored too. */
    public static final String UNUSUAL = "the currency or the address suggests the other order of day and month";
    private static final Pattern START = Pattern.compile("(\\d\\d?) ?([^\\p{L}\\d]) ?(\\d\\d?)(?![\\p{L}\\d])");

    /** Whether this doubt is about the order of day and month, so that a table may settle it. */
    public static boolean isOpen(String doubt) {
        return doubt.equals(OPEN) || doubt.equals(USUAL) || doubt.equals(UNUSUAL);
    }

    /**
     * Returns nothing for a value that is no date, for a month in words, and for a date such as 06/06/2026.
     *
     * @param match the date as the document has it
     */
    public static Optional<DateOrder> of(String match, JsonNode value) {
        var written = START.matcher(match);
        if (!written.lookingAt()) {
            return Optional.empty();
        }
        int first = Integer.parseInt(written.group(1));
        int second = Integer.parseInt(written.group(3));
        return ValueTerms.of(value)
                .stream()
                .flatMap(DateOrder::day)
                .filter(day -> first != second && (day.getDayOfMonth() == first && day.getMonthValue() == second
                        || day.getDayOfMonth() == second && day.getMonthValue() == first))
                .map(day -> new DateOrder(written.group(2), day.getDayOfMonth() == first))
                .findFirst();
    }

    private static Stream<LocalDate> day(Term term) {
        return switch (term) {
            case Term.Day(var date) -> Stream.of(date);
            case Term.Minute(var time) -> Stream.of(time.toLocalDate());
            default -> Stream.empty();
        };
    }

    public DateOrder opposite() {
        return new DateOrder(separator, !dayFirst);
    }
}
