package io.claudeflow.swarm.client.caller;

import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats small pieces of text. */
public final class Phrases {
    private Phrases() {}

    /** Replaces line breaks, other control characters and the marks that reverse the direction of text with spaces. */
    public static String withoutControls(String text) {
        return text.replaceAll("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069]", " ");
    }

    /** A number with its noun: {@code 1 agent}, {@code 2 agents}. */
    public static String counted(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** A number with commas between its thousands: {@code 12,000}. */
    public static String grouped(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** Replaces the characters with which a line could control a terminal, or hide a part of itself. */
    public static String printable(String line) {
        return line.replaceAll("[\\p{Cc}\\p{Cf}&&[^\\t]]", "?");
    }

    /** Quotes a word for the shell if necessary. */
    public static String quoted(String word) {
        return word.matches("[A-Za-z0-9_@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** A word in the spelling of phases: {@code Failed}. */
    public static String capitalized(String word) {
        return word.isEmpty()
                ? word
                : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1).toLowerCase(Locale.ROOT);
    }

    /** How often each word occurs: {@code 8 Completed, 2 Failed}. */
    public static String counted(List<String> words) {
        return words.stream()
                .collect(Collectors.groupingBy(word -> word, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }
}
