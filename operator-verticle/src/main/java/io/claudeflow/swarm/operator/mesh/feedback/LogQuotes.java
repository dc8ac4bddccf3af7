package io.claudeflow.swarm.operator.mesh.feedback;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Keeps the logs of CI that a task has got out of what the swarm publishes. More people may read a pull request than a log, a commit stays for ever, and a
 * log may have a secret that was not recognised. It compares words, so a quote is also found with other punctuation, case or line breaks. Pure.
 */
public final class LogQuotes {
    private static final String MARK = "[…]";
    private static final String WITHHELD = "The summary is left out, because it could quote the logs of CI that an earlier task has got. It is in the task's status.";
    /** A path or an address is one word. The letter of an escape such as {@code \n} is none. */
    private static final Pattern WORD = Pattern
            .compile("(?!(?<=\\\\)[nrt])[\\p{L}\\p{N}](?:[\\p{L}\\p{N}_./:@-]*[\\p{L}\\p{N}])?");
    /** This many words in a row are a quote. So is all of a shorter line, unless it is as short as "OK". */
    private static final int QUOTE_WORDS = 4;
    private static final int MIN_LINE_CHARS = 10;
    /** A word that may be a password, a host or an id is a quote by itself, unless the pull request has it already. */
    private static final Pattern IDENTIFIER = Pattern.compile("(?=.*\\d)(?=.*\\p{L}).{8,}");

    private final Set<List<String>> quotes = new HashSet<>();
    private final SwarmTask task;

    /** @param task with its parameters, which an outline may lack */
    public LogQuotes(SwarmTask task) {
        this.task = task;
        var published = new HashSet<>(words(parameter(Feedback.TEXT) + "\n" + parameter(Feedback.DIFF)));
        parameter(Feedback.LOGS).lines().map(LogQuotes::words).forEach(line -> {
            if (line.size() < QUOTE_WORDS && String.join(" ", line).length() >= MIN_LINE_CHARS
                    && !published.containsAll(line)) {
                quotes.add(line);
            }
            for (int start = 0; start + QUOTE_WORDS <= line.size(); start++) {
                quotes.add(line.subList(start, start + QUOTE_WORDS));
            }
            line.stream()
                    .filter(word -> IDENTIFIER.matcher(word).matches() && !published.contains(word))
                    .forEach(word -> quotes.add(List.of(word)));
        });
    }

    private String parameter(String name) {
        return task.getSpec().parameters().getOrDefault(name, "");
    }

    private static List<String> words(String text) {
        return WORD.matcher(text).results().map(LogQuotes::word).toList();
    }

    private static String word(MatchResult match) {
        return match.group().toLowerCase(Locale.ROOT);
    }

    /** The task's result without quotes. The conversation of a follow-up may have logs with which it can no longer be compared. */
    public String result() {
        return parameter(Feedback.EARLIER_LOGS).isEmpty()
                ? removedFrom(Objects.toString(task.getStatus().result(), ""))
                : WITHHELD;
    }

    /** The text with a mark in the place of each quote. */
    public String removedFrom(String text) {
        if (quotes.isEmpty()) {
            return text;
        }
        var matches = WORD.matcher(text).results().toList();
        var words = matches.stream().map(LogQuotes::word).toList();
        var quoted = new BitSet();
        for (int first = 0; first < words.size(); first++) {
            for (int end = first + 1; end <= Math.min(words.size(), first + QUOTE_WORDS); end++) {
                if (quotes.contains(words.subList(first, end))) {
                    quoted.set(first, end);
                }
            }
        }
        var kept = new StringBuilder();
        int position = 0;
        for (int first = quoted.nextSetBit(0); first >= 0; first = quoted.nextSetBit(quoted.nextClearBit(first))) {
            kept.append(text, position, matches.get(first).start()).append(MARK);
            position = matches.get(quoted.nextClearBit(first) - 1).end();
        }
        return kept.append(text, position, text.length()).toString();
    }
}
