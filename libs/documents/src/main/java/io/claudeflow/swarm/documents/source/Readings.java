package io.claudeflow.swarm.documents.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.Passage;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Lists what a text says, by the rules of the {@link Lookup}. A range of the text that can be read in several ways, such as 03/04/2024, has one
 * reading for each of them.
 */
public record Readings(List<Reading<BigDecimal>> numbers, List<Reading<LocalDate>> dates) {
    private static final Pattern CENTS = Pattern.compile("\\d[.,]\\d\\d(?!\\d)");

    /** A value, and the range of the text in which it stands. */
    public record Reading<T>(T value, int start, int end) {}

    /**
     * All numbers, and all dates that have a year.
     *
     * @param allLanguages whether the names of months may be in any language. Loading them is slow
     */
    public static Readings of(String text, boolean allLanguages) {
        var section = section(text);
        var found = new Readings(new ArrayList<>(), new ArrayList<>());
        var hits = new Hits() {
            @Override
            boolean wantsAll() {
                return true;
            }

            @Override
            boolean wants(Term term) {
                return term instanceof Term.Amount || allLanguages && term instanceof Term.Day;
            }

            @Override
            void offer(Term term, Section in, int start, int end) {
                if (term instanceof Term.Amount(var number)) {
                    found.numbers.add(new Reading<>(number, start, end));
                } else if (term instanceof Term.Day(var date)) {
                    found.dates.add(new Reading<>(date, start, end));
                }
            }
        };
        var taken = new DateSearch(List.of(section), hits).findComplete(section);
        new NumberSearch(List.of(section), hits).run(section, taken);
        return found;
    }

    /** Each place of these texts, which are {@linkplain #fold folded}. Of a text that continues on the next line, the range covers the first part. */
    public static List<Reading<String>> ofTexts(String text, Collection<String> folded) {
        var found = new ArrayList<Reading<String>>();
        var hits = new Hits() {
            @Override
            void offer(Term term, Section in, int start, int end) {
                if (term instanceof Term.Words(var words)) {
                    found.add(new Reading<>(words, start, end));
                }
            }
        };
        new TextSearch(folded.stream().filter(one -> !one.isEmpty()).distinct().sorted().toList(), section(text), hits)
                .run();
        return found;
    }

    private static Section section(String text) {
        return new Section(0, new Passage("", 0, text, false), "", false);
    }

    /** Returns the text without case, spaces and punctuation. */
    public static String fold(String text) {
        return TextSearch.fold(text);
    }

    /** Whether a number is written with two decimals, as an amount of money is. */
    public static boolean hasCents(String written) {
        return CENTS.matcher(written).find();
    }

    public static boolean isCurrency(String word) {
        return NumberSearch.isCurrency(word);
    }

    /** The day that a value of an answer names, if it is a date without a time. */
    public static Optional<LocalDate> date(JsonNode value) {
        return ValueTerms.of(value)
                .stream()
                .filter(Term.Day.class::isInstance)
                .map(term -> ((Term.Day) term).date())
                .findFirst();
    }

    /** Whether two values of answers are looked up as the same, as "34.7" and "34,70 €" are. */
    public static boolean same(JsonNode first, JsonNode second) {
        return !Collections.disjoint(ValueTerms.of(first), ValueTerms.of(second));
    }
}
