package io.claudeflow.swarm.documents;

import java.util.List;
import java.util.Map;

/** Writes numbers from 0 to 999,999 in English words. */
public final class EnglishNumbers {
    public static final List<String> UNITS = List.of(
            "zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen"
                    .split(" "));
    public static final List<String> TENS = List.of("twenty thirty forty fifty sixty seventy eighty ninety".split(" "));
    private static final Map<String, String> IRREGULAR_ORDINALS = Map.of("one", "first", "two", "second", "three",
            "third", "five", "fifth", "eight", "eighth", "nine", "ninth", "twelve", "twelfth");

    private EnglishNumbers() {}

    public static String cardinal(int number) {
        if (number < UNITS.size()) {
            return UNITS.get(number);
        }
        if (number < 100) {
            return TENS.get(number / 10 - 2) + (number % 10 == 0 ? "" : "-" + UNITS.get(number % 10));
        }
        int unit = number < 1000 ? 100 : 1000;
        return cardinal(number / unit) + (unit == 100 ? " hundred" : " thousand")
                + (number % unit == 0 ? "" : " " + cardinal(number % unit));
    }

    public static String ordinal(int number) {
        var cardinal = cardinal(number);
        var last = cardinal.replaceFirst(".*[ -]", "");
        return cardinal.substring(0, cardinal.length() - last.length())
                + IRREGULAR_ORDINALS.getOrDefault(last, last.replaceFirst("y$", "ie") + "th");
    }
}
