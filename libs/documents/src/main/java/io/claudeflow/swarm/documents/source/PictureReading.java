package io.claudeflow.swarm.documents.source;

import io.claudeflow.swarm.kit.text.EditDistance;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds what the recognised text of pictures says in place of a value that it does not have. Only one thread may use it. */
public final class PictureReading {
    private static final String SEEMS = "the picture seems to say ";
    private static final String OR = " or ";
    /** A table may append a further reason to the doubt. */
    private static final Pattern QUOTE = Pattern.compile(SEEMS + "(?:\"(.+?)\"|(.+?))(?:, and |;|$)");
    /** Bounds the time for an answer with many values that are not found. */
    private static final int MAX_COMPARISONS = 200_000;
    private static final int MAX_WORDS_OF_TEXT = 24;
    /** A text resembles another one if at most one of so many characters differs. */
    private static final int CHARS_PER_DIFFERENCE = 4;
    /** A text with more digits than one in so many characters is a code. */
    private static final int CHARS_PER_DIGIT = 3;
    private static final int MIN_NAME_CHARS = 16;
    private static final int MIN_DESCRIPTION_CHARS = 7;
    private static final int MIN_NUMBER_CHARS = 3;
    private static final int CENT_DIGITS = 2;
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}\\p{N}]++");
    private static final Pattern NO_DIGITS = Pattern.compile("\\D++");

    private final List<Section> pictures;
    private @Nullable List<Word> words;
    private @Nullable List<Readings> readings;
    private int comparisons;

    private record Word(Section section, int start, int end, String folded) {}

    private record Phrase(Section section, int start, int end, String folded) {
        String text() {
            return section.passage.text().substring(start, end).replaceAll("\\s+", " ");
        }
    }

    PictureReading(List<Section> sections) {
        pictures = sections.stream().filter(section -> section.passage.recognized()).toList();
    }

    /**
     * Finds a name or a description that the recognition has slightly misread. It may confuse characters that look alike, and in a text of several
     * words it may get one letter wrong. A code has to be exact.
     */
    Optional<Hits.Hit> lookAlike(AnswerValues.Value value) {
        boolean isName = value.element().isEmpty();
        int least = isName ? MIN_NAME_CHARS : MIN_DESCRIPTION_CHARS;
        return text(value).filter(text -> isName ? digits(text).isEmpty() : !isCode(text))
                .flatMap(wanted -> phrases(wanted, 1).filter(one -> !isCode(one.folded()))
                        .filter(one -> shapes(one.folded()).equals(shapes(wanted))
                                || wanted.length() >= least && differInOneLetter(wanted, one))
                        .min(Comparator.comparingInt(one -> Math.abs(one.folded().length() - wanted.length()))))
                .map(one -> new Hits.Hit(one.section(), one.section().line(one.start()), one.start(), one.end()));
    }

    private static boolean isCode(String text) {
        return CHARS_PER_DIGIT * digits(text).length() > text.length();
    }

    /** In a mail address, one wrong letter makes the whole value useless. */
    private static boolean differInOneLetter(String wanted, Phrase read) {
        return digits(wanted).equals(digits(read.folded()))
                && EditDistance.between(shapes(wanted), shapes(read.folded())) == 1 && read.text().contains(" ")
                && !read.text().contains("@");
    }

    private static String digits(String text) {
        return NO_DIGITS.matcher(text).replaceAll("");
    }

    /** Names the number, the date or the text of the pictures that resembles the value most. Empty: none resembles it. */
    Optional<String> doubt(AnswerValues.Value value) {
        if (pictures.isEmpty() || value.terms().isEmpty()) {
            return Optional.empty();
        }
        var reading = switch (value.terms().getFirst()) {
            case Term.Amount(var amount) -> number(amount);
            case Term.Unpadded(var amount) -> number(amount.value());
            case Term.Day(var date) -> date(date);
            case Term.Minute(var time) -> date(time.toLocalDate());
            case Term.Words(var text) -> similarText(text);
            case Term.Numeral _,Term.Spelled _,Term.Year _ -> Optional.<String>empty();
        };
        return reading.map(text -> SEEMS + text);
    }

    /** Returns the readings that a {@link #doubt} names, as the picture writes them. Another doubt has none. */
    public static List<String> quotedIn(String doubt) {
        var quote = QUOTE.matcher(doubt);
        if (!quote.find()) {
            return List.of();
        }
        return quote.group(1) != null ? List.of(quote.group(1)) : List.of(quote.group(2).split(OR, -1));
    }

    private static Optional<String> text(AnswerValues.Value value) {
        return value.terms()
                .stream()
                .findFirst()
                .filter(Term.Words.class::isInstance)
                .map(Term.Words.class::cast)
                .map(Term.Words::folded);
    }

    private static String shapes(String folded) {
        return folded.replace('0', 'o').replace('1', 'i').replace('l', 'i').replace('5', 's').replace('8', 'b');
    }

    private Optional<String> similarText(String wanted) {
        int most = wanted.length() / CHARS_PER_DIFFERENCE;
        return phrases(wanted, most).map(one -> Map.entry(one, EditDistance.between(wanted, one.folded())))
                .filter(one -> one.getValue() > 0 && one.getValue() <= most)
                .min(Map.Entry.comparingByValue())
                .map(one -> "\"" + one.getKey().text() + "\"");
    }

    /** Returns the runs of words whose length differs from that of the wanted text by at most that much. */
    private Stream<Phrase> phrases(String wanted, int slack) {
        var all = words();
        var phrases = new ArrayList<Phrase>();
        for (int first = 0; first < all.size() && comparisons < MAX_COMPARISONS; first++, comparisons++) {
            var start = all.get(first);
            var folded = new StringBuilder();
            for (var word : all.subList(first, Math.min(all.size(), first + MAX_WORDS_OF_TEXT))) {
                if (word.section() != start.section()
                        || folded.append(word.folded()).length() > wanted.length() + slack) {
                    break;
                }
                if (folded.length() >= wanted.length() - slack) {
                    phrases.add(new Phrase(start.section(), start.start(), word.end(), folded.toString()));
                    comparisons++;
                }
            }
        }
        return phrases.stream();
    }

    private List<Word> words() {
        if (words == null) {
            words = pictures.stream()
                    .flatMap(section -> WORD.matcher(section.text)
                            .results()
                            .map(word -> new Word(section, word.start(), word.end(), TextSearch.fold(word.group()))))
                    .toList();
        }
        return words;
    }

    private Optional<String> number(BigDecimal wanted) {
        if (Math.abs((long) wanted.scale()) + wanted.precision() > NumberSearch.MAX_CHARS) {
            return Optional.empty();
        }
        return mostFrequent(Readings::numbers, read -> {
            int decimals = Math.max(0, Math.max(wanted.scale(), read.scale()));
            int scale = decimals == 0 ? 0 : Math.max(decimals, CENT_DIGITS);
            return differInOneDigit(wanted.setScale(scale).toPlainString(), read.setScale(scale).toPlainString());
        });
    }

    private Optional<String> date(LocalDate wanted) {
        return mostFrequent(Readings::dates, read -> differInOneDigit(wanted.toString(), read.toString()))
                .or(() -> mostFrequent(Readings::dates, read -> !read.equals(wanted)));
    }

    /** Two neighbours that are swapped count as one. Any two short numbers would resemble each other. */
    private static boolean differInOneDigit(String wanted, String read) {
        if (Math.min(wanted.length(), read.length()) < MIN_NUMBER_CHARS) {
            return false;
        }
        int distance = EditDistance.between(wanted, read);
        return distance == 1
                || distance == 2 && Arrays.equals(wanted.chars().sorted().toArray(), read.chars().sorted().toArray());
    }

    /** Returns the most frequent of the similar readings as the picture writes it, or two that are equally frequent. */
    private <T> Optional<String> mostFrequent(Function<Readings, List<Readings.Reading<T>>> kind,
            Predicate<T> similar) {
        if (readings == null) {
            readings = pictures.stream().map(section -> Readings.of(section.text, false)).toList();
        }
        var counts = new LinkedHashMap<String, Integer>();
        for (int at = 0; at < pictures.size() && comparisons < MAX_COMPARISONS; at++) {
            for (var one : kind.apply(readings.get(at))) {
                comparisons++;
                if (similar.test(one.value())) {
                    counts.merge(pictures.get(at).text.substring(one.start(), one.end()), 1, Integer::sum);
                }
            }
        }
        int most = counts.values().stream().max(Integer::compare).orElse(0);
        counts.values().removeIf(count -> count < most);
        return counts.isEmpty() || counts.size() > 2
                ? Optional.empty()
                : Optional.of(String.join(OR, counts.keySet()));
    }
}
