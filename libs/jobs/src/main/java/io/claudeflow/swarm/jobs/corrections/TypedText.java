package io.claudeflow.swarm.jobs.corrections;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what a person has typed. Each method returns nothing if the text is no such value, or if it is ambiguous. */
public final class TypedText {
    private static final Pattern JSON_NUMBER = Pattern.compile("-?(0|[1-9]\\d*+)(\\.\\d++)?([eE][-+]?\\d{1,3})?");
    /** 1,234 is more than a thousand in London, and less than two in Berlin. */
    private static final Pattern AMBIGUOUS = Pattern.compile("-?[1-9]\\d{0,2},\\d{3}");
    private static final Pattern WITH_POINT = Pattern.compile("-?(\\d*+|\\d{1,3}([,' ]\\d{3})++)(\\.\\d++)?");
    private static final Pattern WITH_COMMA = Pattern.compile("-?(\\d*+|\\d{1,3}([.' ]\\d{3})++)(,\\d++)?");
    private static final Pattern YEAR_FIRST = Pattern
            .compile("(\\d{4})[-/.](\\d{1,2})[-/.](\\d{1,2})(?:[T ]00:00(?::00)?)?");
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d{1,2})([-/.])(\\d{1,2})\\2(\\d{4})");

    private TypedText() {}

    /** Returns the number as JSON. The sign of a currency is ignored. A number that is too large for a spreadsheet is none. */
    public static Optional<String> number(String typed) {
        return numberOfAnySize(typed).filter(number -> Double.isFinite(Double.parseDouble(number)));
    }

    private static Optional<String> numberOfAnySize(String typed) {
        var text = typed.replaceAll("\\p{Zs}", " ").replace('−', '-').replaceFirst("\\p{Sc}", "").strip();
        if (JSON_NUMBER.matcher(text).matches()) {
            return Optional.of(text);
        } else if (AMBIGUOUS.matcher(text).matches() || text.chars().noneMatch(Character::isDigit)) {
            return Optional.empty();
        } else if (WITH_POINT.matcher(text).matches()) {
            return Optional.of(plain(text.replaceAll("[,' ]", "")));
        }
        return WITH_COMMA.matcher(text).matches()
                ? Optional.of(plain(text.replaceAll("[.' ]", "").replace(',', '.')))
                : Optional.empty();
    }

    private static String plain(String digits) {
        return digits.replaceFirst("^(-?)0*+", "$1").replaceFirst("^(-?)(?=\\.|$)", "$10");
    }

    /** Returns the day as 2030-01-31. With full stops, the day comes before the month. */
    public static Optional<String> date(String typed) {
        var first = YEAR_FIRST.matcher(typed.strip());
        if (first.matches()) {
            return day(first.group(1), first.group(2), first.group(3));
        }
        var last = YEAR_LAST.matcher(typed.strip());
        if (!last.matches()) {
            return Optional.empty();
        }
        var readings = Stream
                .concat(day(last.group(4), last.group(3), last.group(1)).stream(),
                        day(last.group(4), last.group(1), last.group(3)).filter(_ -> !last.group(2).equals("."))
                                .stream())
                .distinct()
                .toList();
        return readings.size() == 1 ? Optional.of(readings.getFirst()) : Optional.empty();
    }

    private static Optional<String> day(String year, String month, String day) {
        try {
            return Optional.of(
                    LocalDate.of(Integer.parseInt(year), Integer.parseInt(month), Integer.parseInt(day)).toString());
        } catch (DateTimeException noSuchDay) {
            return Optional.empty();
        }
    }

    public static Optional<Boolean> truth(String typed) {
        return switch (typed.strip().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "1" -> Optional.of(true);
            case "false", "no", "0" -> Optional.of(false);
            default -> Optional.empty();
        };
    }
}
