package io.claudeflow.swarm.documents.source;

import java.math.BigDecimal;
import java.util.BitSet;
import java.util.Currency;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the wanted numbers in the sections of one file, after it has learned the file's notation from them. */
final class NumberSearch {
    static final int MAX_CHARS = 48;
    /** A notation is clear if it is more than this many times as frequent as the other one, because 10.30 may be a time in any document. */
    private static final int CLEAR_RATIO = 4;
    private static final int GROUP_DIGITS = 3;
    private static final int MAX_UNIT_LETTERS = 6;
    /** With more wanted numbers, most lines have one of them. */
    private static final int MAX_FILTERS = 32;
    private static final Set<String> CURRENCIES = Stream
            .concat(Currency.getAvailableCurrencies().stream().map(Currency::getCurrencyCode),
                    Stream.of("Rs", "Rp", "RM", "kr", "Fr"))
            .collect(Collectors.toUnmodifiableSet());

    private final Hits hits;
    /** Only a line that has one of these among its digits is searched. Null: all lines are. */
    private final @Nullable List<String> wantedDigits;
    private final Map<Notation, Integer> evidence = new EnumMap<>(Notation.class);
    private boolean groupsWithPunctuation;

    private interface Range {
        void accept(int start, int end);
    }

    NumberSearch(List<Section> file, Hits hits) {
        this.hits = hits;
        var digits = hits.wanted(Term.class).flatMap(NumberSearch::digits).distinct().limit(MAX_FILTERS + 1).toList();
        wantedDigits = hits.wantsAll() || digits.size() > MAX_FILTERS ? null : digits;
        for (var section : file) {
            if (!section.numeric) {
                numerals(section.text, 0, section.text.length(), false,
                        (start, end) -> learn(section.text.substring(start, end)));
            }
        }
    }

    static boolean isCurrency(String word) {
        return CURRENCIES.contains(word);
    }

    static boolean isPadded(String numeral) {
        return numeral.startsWith("0") && Characters.isDigit(numeral, 1);
    }

    /** Only what looks like an amount counts, and not the number of a chapter such as 2.1. */
    private void learn(String numeral) {
        int sign = numeral.length() - ".00".length();
        if (sign > 0 && !Characters.isDigit(numeral, sign)) {
            var notation = numeral.charAt(sign) == '.' ? Notation.POINT : Notation.COMMA;
            if (notation.read(numeral).isPresent()) {
                evidence.merge(notation, 1, Integer::sum);
                groupsWithPunctuation |= Characters.endOfDigits(numeral, 0) < sign;
            }
        }
    }

    private boolean isClear(Notation notation) {
        return evidence.getOrDefault(notation, 0) > CLEAR_RATIO * evidence.getOrDefault(notation.other(), 0);
    }

    /** @param completeDates the characters that belong to dates with a year */
    void run(Section section, BitSet completeDates) {
        var text = section.text;
        var dates = (BitSet) completeDates.clone();
        if (wantedDigits == null) {
            search(section, dates, 0, text.length());
            return;
        }
        for (int start = 0, end; start < text.length(); start = end + 1) {
            int lineBreak = text.indexOf('\n', start);
            end = lineBreak < 0 ? text.length() : lineBreak;
            if (hasAny(digits(text, start, end), wantedDigits)) {
                search(section, dates, start, end);
            }
        }
    }

    private static boolean hasAny(String digits, List<String> wanted) {
        for (var one : wanted) {
            if (digits.contains(one)) {
                return true;
            }
        }
        return false;
    }

    private static String digits(String text, int from, int to) {
        var digits = new StringBuilder();
        for (int at = from; at < to; at++) {
            if (Characters.isDigit(text, at)) {
                digits.append(Character.digit(text.charAt(at), 10));
            }
        }
        return digits.toString();
    }

    /** Returns the digits that each way to write a wanted number has. */
    private static Stream<String> digits(Term term) {
        return switch (term) {
            case Term.Amount(var value) -> Stream.of(value.unscaledValue().abs().toString());
            case Term.Unpadded(var amount) -> digits(amount);
            case Term.Numeral(var written, _) -> Stream.of(digits(written, 0, written.length()));
            default -> Stream.empty();
        };
    }

    /** Searches a range of whole lines. */
    private void search(Section section, BitSet dates, int first, int last) {
        var text = section.text;
        TimeParts.addTo(dates, text, first, last);
        int from = dates.nextClearBit(first);
        while (from < last) {
            int to = from;
            while (to < last && !dates.get(to)) {
                to++;
            }
            numerals(text, from, to, true, (start, end) -> {
                boolean valid = offer(section, start, end);
                // If the document writes 1.234,50 elsewhere, "2 150,00" may be a quantity and a price.
                if ((!valid || groupsWithPunctuation) && text.indexOf(' ', start, end) >= 0) {
                    numerals(text, start, end, false, (partStart, partEnd) -> offer(section, partStart, partEnd));
                }
            });
            from = dates.nextClearBit(to);
        }
    }

    /** Reports each run of digits with their separators. With {@code spaces}, a single space may separate groups of thousands. */
    private static void numerals(String text, int from, int to, boolean spaces, Range each) {
        int at = from;
        while (at < to) {
            if (Characters.isDigit(text, at)) {
                int start = beginsWithPoint(text, at) ? at - 1 : at;
                at = endOfNumeral(text, at, spaces && !followsWord(text, at));
                if (at - start <= MAX_CHARS) {
                    each.accept(start, at);
                }
            }
            at++;
        }
    }

    private static boolean beginsWithPoint(String text, int digit) {
        return Characters.at(text, digit - 1) == '.' && " \t\n$-(".indexOf(Characters.at(text, digit - 2)) >= 0;
    }

    private static int endOfNumeral(String text, int start, boolean spaces) {
        int end = Characters.endOfDigits(text, start);
        boolean grouped = spaces && end - start <= GROUP_DIGITS;
        while (Characters.isDigit(text, end + 1)) {
            int next = Characters.endOfDigits(text, end + 1);
            if (".,'’".indexOf(text.charAt(end)) >= 0) {
                grouped = false;
            } else if (!grouped || !Character.isSpaceChar(text.charAt(end)) || next - end - 1 != GROUP_DIGITS) {
                break;
            }
            end = next;
        }
        return end;
    }

    /** Returns whether the range is a number in any notation. */
    private boolean offer(Section section, int start, int end) {
        var numeral = section.text.substring(start, end);
        var readings = readings(numeral, section.numeric);
        if (followsWord(section.text, start) || continuesAsWord(section.text, end)) {
            return false;
        }
        offer(new Term.Numeral(numeral, false), new Term.Numeral(numeral, true), section, start, end);
        boolean percent = Characters.slice(section.text, end, end + 2).indexOf('%') >= 0;
        int exponent = percent ? -2 : NumberWords.scaleAt(section.text, end);
        for (var reading : readings) {
            for (var value : exponent == 0 ? List.of(reading) : List.of(reading, reading.scaleByPowerOfTen(exponent))) {
                var positive = new Term.Amount(value);
                var negative = new Term.Amount(value.negate());
                offer(positive, negative, section, start, end);
                if (!isPadded(numeral)) {
                    offer(new Term.Unpadded(positive), new Term.Unpadded(negative), section, start, end);
                }
            }
        }
        return !readings.isEmpty();
    }

    private void offer(Term positive, Term negative, Section section, int start, int end) {
        if (hits.wants(positive) || hits.wants(negative)) {
            var sign = Sign.of(section.text, start, end);
            if (sign.positive()) {
                hits.offer(positive, section, start, end);
            }
            if (sign.negative()) {
                hits.offer(negative, section, sign.start(), sign.end());
            }
        }
    }

    private List<BigDecimal> readings(String numeral, boolean json) {
        if (Characters.endOfDigits(numeral, 0) == numeral.length()) {
            return List.of(new BigDecimal(numeral));
        }
        var first = !json && isClear(Notation.COMMA) ? Notation.COMMA : Notation.POINT;
        var reading = first.read(numeral);
        return reading.isPresent() && (json || isClear(first))
                ? List.of(reading.get())
                : Stream.concat(reading.stream(), first.other().read(numeral).stream()).toList();
    }

    /** Whether a word ends at that offset that is neither a currency nor the x of a quantity. */
    static boolean followsWord(String text, int offset) {
        int start = offset;
        while (offset - start <= MAX_UNIT_LETTERS && Characters.joins(Characters.at(text, start - 1))) {
            start--;
        }
        var word = text.substring(start, offset);
        return !word.isEmpty() && !word.equals("x") && !isCurrency(word);
    }

    /** A short unit may follow a number, as in 12kg. */
    private static boolean continuesAsWord(String text, int offset) {
        for (int at = offset; Characters.joins(Characters.at(text, at)); at++) {
            if (at - offset == MAX_UNIT_LETTERS || Characters.isDigit(text, at)) {
                return true;
            }
        }
        return false;
    }
}
