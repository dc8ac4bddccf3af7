package io.claudeflow.swarm.documents.source;

import static io.claudeflow.swarm.documents.EnglishNumbers.TENS;
import static io.claudeflow.swarm.documents.EnglishNumbers.UNITS;

import io.claudeflow.swarm.documents.EnglishNumbers;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Small numbers in words: English ones up to 99, and German, French and Spanish ones up to 12. */
final class NumberWords {
    /** From 1 on. Some are words of other languages, such as "once", so they count only beside the other words of a text. */
    private static final List<List<String>> OTHERS = Stream
            .of("ein zwei drei vier fünf sechs sieben acht neun zehn elf zwölf",
                    "un deux trois quatre cinq six sept huit neuf dix onze douze",
                    "uno dos tres cuatro cinco seis siete ocho nueve diez once doce")
            .map(words -> List.of(words.split(" ")))
            .toList();
    private static final List<String> ONES = List.of("eine", "einem", "einen", "einer", "une", "una");
    private static final int LIMIT = 100;
    private static final int MAX_ANNIVERSARY = 10;
    private static final Map<String, Integer> ENGLISH = english();
    private static final String SCALE = "(?:hundred|thousand|million|billion)";
    /** The end of a larger number matches together with the word before it, and so is no small number. */
    private static final Pattern IN_TEXT = Pattern.compile("(?i)\\b(?:" + SCALE + "(?:\\s{1,3}and)?[\\s-]{1,3})?(?>(?:"
            + String.join("|", TENS) + ")(?:[\\s-]{1,3}(?:" + String.join("|", UNITS.subList(1, 10)) + "))?|"
            + String.join("|", UNITS.reversed()) + ")\\b(?![\\s-]{1,3}" + SCALE
            + ")|\\bin (?:thousands|millions|billions)\\b");
    private static final Pattern ENDS_WITH_TENS = Pattern
            .compile("(?i)\\b(?:" + String.join("|", TENS) + "|hundred(?: and)?)[\\s-]{1,3}\\z");
    private static final Pattern QUANTITY = Pattern.compile(
            "(?iU)(?<number>\\d\\d?|\\p{L}+(?:-\\p{L}+)?)(?: \\(\\d\\d?\\))?[ -](?<unit>\\p{L}{3,}?)(?<plural>s?)(?<rest>(?: .*)?)");
    private static final Pattern FACTOR = Pattern
            .compile("(?i)\\s(?:(thousand|tsd)|(million(?:s|en)?|mio)|billions?|milliarden?|mrd)\\b");
    private static final int CONTEXT_CHARS = 16;

    private NumberWords() {}

    private static Map<String, Integer> english() {
        var numbers = new HashMap<String, Integer>();
        IntStream.range(0, LIMIT)
                .forEach(number -> numbers.put(TextSearch.fold(EnglishNumbers.cardinal(number)), number));
        // A table says in which unit its amounts are.
        numbers.putAll(Map.of("inthousands", 1_000, "inmillions", 1_000_000, "inbillions", 1_000_000_000));
        return numbers;
    }

    /** Whether {@link #find} may find the number. */
    static boolean hasWord(int number) {
        return number >= 0 && number < LIMIT || ENGLISH.containsValue(number);
    }

    /** Offers the English numbers of the section whose digits were not found. */
    static void find(Section section, Hits hits) {
        var words = IN_TEXT.matcher(section.text);
        while (words.find()) {
            var number = ENGLISH.get(TextSearch.fold(words.group()));
            if (number != null && hits.all(List.of(new Term.Amount(BigDecimal.valueOf(number)))).findAny().isEmpty()) {
                hits.offer(new Term.Spelled(number), section, words.start(), words.end());
            }
        }
    }

    /** The exponent of a word such as "million" at that offset, or 0. */
    static int scaleAt(String text, int offset) {
        var word = FACTOR.matcher(text).region(offset, text.length());
        return word.lookingAt() ? word.group(1) != null ? 3 : word.group(2) != null ? 6 : 9 : 0;
    }

    /** For a text such as "2 years", it returns "two years", "two-year" and the like, all of them folded. For other texts, nothing. */
    static Stream<String> variants(String text) {
        var quantity = QUANTITY.matcher(text);
        if (!quantity.matches()) {
            return Stream.empty();
        }
        var first = TextSearch.fold(quantity.group("number"));
        int number = Characters.isDigit(first, 0) ? Integer.parseInt(first) : ENGLISH.getOrDefault(first, -1);
        if (number < 0 || number >= LIMIT) {
            return Stream.empty();
        }
        var unit = quantity.group("unit");
        var others = OTHERS.stream()
                .filter(words -> number > 0 && number <= words.size())
                .map(words -> words.get(number - 1));
        var plain = Stream
                .of(Stream.of(String.valueOf(number), EnglishNumbers.cardinal(number)), others,
                        number == 1 ? ONES.stream() : Stream.<String>empty())
                .flatMap(words -> words)
                .flatMap(word -> Stream.of(word + " " + unit + quantity.group("plural"), word + " " + unit));
        // That is how contracts state a term of years.
        var anniversary = number > 0 && number <= MAX_ANNIVERSARY && unit.equalsIgnoreCase("year")
                ? Stream.of(EnglishNumbers.ordinal(number) + " anniversary")
                : Stream.<String>empty();
        return Stream.concat(plain, anniversary).map(variant -> TextSearch.fold(variant + quantity.group("rest")));
    }

    /** Whether a match that begins here is the end of a larger number, as "four months" is in "twenty-four months". */
    static boolean continuesNumber(String folded, String text, int start) {
        return UNITS.stream().anyMatch(folded::startsWith)
                && ENDS_WITH_TENS.matcher(text).region(Math.max(0, start - CONTEXT_CHARS), start).find();
    }
}
