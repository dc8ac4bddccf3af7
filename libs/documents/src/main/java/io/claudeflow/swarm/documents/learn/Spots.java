package io.claudeflow.swarm.documents.learn;

import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.documents.source.Characters;
import io.claudeflow.swarm.documents.source.Readings;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Lists the spots of each kind of value, in the order of the text. */
final class Spots {
    private static final int CENTURY = 2000;

    private Spots() {}

    static List<Spot> numbers(Layout layout, Readings readings) {
        return grouped(layout, readings.numbers(), number -> form(layout.text, number),
                (number, written) -> new Spot.Reading(DecimalNode.valueOf(plain(number)), traits(number, written)));
    }

    static List<Spot> dates(Layout layout, Readings readings) {
        return grouped(layout, readings.dates(), _ -> "",
                (date, written) -> new Spot.Reading(TextNode.valueOf(date.toString()), traits(date, written)));
    }

    /** The runs of so many tokens in one cell that have a digit. */
    static List<Spot> codes(Layout layout, int length) {
        var spots = new ArrayList<Spot>();
        for (int first = 0; first + length <= layout.tokens.size(); first++) {
            int last = first + length - 1;
            var form = new StringBuilder();
            layout.tokens.subList(first, last + 1).forEach(token -> form.append(token.digits() ? '9' : 'a'));
            if (layout.inOneCell(first, last) && form.indexOf("9") >= 0) {
                // Otherwise a longer IBAN would be proposed without its first or last group.
                form.append(layout.inOneCell(first - 1, first) && layout.tokens.get(first - 1).digits() ? "-" : "");
                form.append(layout.inOneCell(last, last + 1) && layout.tokens.get(last + 1).digits() ? "+" : "");
                var code = layout.text.substring(layout.tokens.get(first).start(), layout.tokens.get(last).end());
                spots.add(
                        new Spot(first, last, form.toString(), List.of(new Spot.Reading(TextNode.valueOf(code), ""))));
            }
        }
        return spots;
    }

    private static <T> List<Spot> grouped(Layout layout, List<Readings.Reading<T>> readings,
            Function<Readings.Reading<T>, String> form, BiFunction<T, String, Spot.Reading> read) {
        var spots = new TreeMap<Long, Spot>();
        for (var reading : readings) {
            // The range of a negative number includes its sign, and that of its positive reading does not.
            int start = reading.start();
            int end = reading.end();
            while (start < end && !Character.isDigit(layout.text.charAt(start))) {
                start++;
            }
            while (end > start && !Character.isDigit(layout.text.charAt(end - 1))) {
                end--;
            }
            var digits = new Readings.Reading<>(reading.value(), start, end);
            var spot = spots.computeIfAbsent((long) start << Integer.SIZE | end,
                    _ -> new Spot(layout.tokenAt(reading.start()), layout.tokenAt(digits.end() - 1), form.apply(digits),
                            new ArrayList<>()));
            spot.readings().add(read.apply(reading.value(), layout.text.substring(start, end)));
        }
        return List.copyOf(spots.values());
    }

    private static String form(String text, Readings.Reading<BigDecimal> number) {
        if (text.startsWith("%", number.end()) || text.startsWith(" %", number.end())) {
            return "%";
        }
        return Characters.endOfDigits(text, number.start()) >= number.end() ? "9" : ".";
    }

    private static BigDecimal plain(BigDecimal number) {
        return number.scale() < 0 ? number.setScale(0) : number;
    }

    /** The decimal sign, as far as the number shows it, and whether a percentage is read as a fraction. */
    private static String traits(BigDecimal number, String written) {
        int sign = Math.max(written.lastIndexOf('.'), written.lastIndexOf(','));
        var digits = new StringBuilder("0");
        for (char character : written.toCharArray()) {
            if (Character.isDigit(character)) {
                digits.append(character);
            }
        }
        var whole = new BigDecimal(digits.toString());
        if (whole.compareTo(number.abs()) == 0) {
            return sign < 0 ? "w" : written.charAt(sign) == '.' ? ",w" : ".w";
        } else if (sign < 0) {
            return "f";
        }
        boolean asWritten = whole.movePointLeft(written.length() - sign - 1).compareTo(number.abs()) == 0;
        return written.charAt(sign) + (asWritten ? "w" : "f");
    }

    /** The century, and the order of day and month as far as the date shows it. */
    private static String traits(LocalDate date, String written) {
        int end = Characters.endOfDigits(written, 0);
        int first = end == 0 || end > 2 || date.getDayOfMonth() == date.getMonthValue()
                ? 0
                : Integer.parseInt(written, 0, end, 10);
        return (date.getYear() < CENTURY ? "o" : "c")
                + (first == date.getDayOfMonth() ? "d" : first == date.getMonthValue() ? "m" : "");
    }
}
