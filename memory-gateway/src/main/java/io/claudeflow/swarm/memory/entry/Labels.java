package io.claudeflow.swarm.memory.entry;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Metadata of an entry, set by its writer.
 *
 * @param type       the kind of entry; empty: none
 * @param tags       words that describe it, without duplicates
 * @param sharedWith agents that may read and write it, by full name or {@code <type>-<n>}; empty: all agents may read it
 * @param priority   0 to 100; entries with {@value #LASTING} or more are evicted from a full cache last
 * @param compression whether the value is compressed if that helps; null: the swarm's default
 * @param encryption  whether the value is encrypted in the backend
 */
public record Labels(String type, List<String> tags, List<String> sharedWith, int priority,
        @Nullable Boolean compression, boolean encryption) {
    public static final int ORDINARY = 50;
    public static final int LASTING = 90;
    /** In {@code sharedWith}: all agents may read and write the entry. */
    public static final String ALL_AGENTS = "*";
    /** The defaults. */
    public static final Labels NONE = new Labels("", List.of(), List.of(), ORDINARY);

    private static final int MAX_WORD = 63;
    private static final int MAX_TAGS = 64;
    private static final int MAX_AGENTS = 256;
    private static final int MAX_PRIORITY = 100;
    /** Commas are excluded, so that a list of words fits into an HTTP header. */
    private static final Pattern WORD = Pattern.compile("[\\p{Graph}&&[^,]]{1," + MAX_WORD + "}",
            Pattern.UNICODE_CHARACTER_CLASS);

    /** Throws Invalid with an explanation. */
    public Labels {
        tags = words("tags", tags, MAX_TAGS);
        sharedWith = words("sharedWith", sharedWith, MAX_AGENTS);
        if (!type.isEmpty()) {
            words("type", List.of(type), 1);
        }
        if (priority < 0 || priority > MAX_PRIORITY) {
            throw new SwarmException(ErrorCode.INVALID,
                    "priority: " + priority + " is not allowed; it has to be 0 to " + MAX_PRIORITY);
        }
    }

    /** Labels without compression or encryption settings. */
    public Labels(String type, List<String> tags, List<String> sharedWith, int priority) {
        this(type, tags, sharedWith, priority, null, false);
    }

    private static List<String> words(String name, List<String> words, int most) {
        if (words.isEmpty()) {
            return List.of();
        }
        var distinct = List.copyOf(words.size() == 1 ? words : new LinkedHashSet<>(words));
        if (distinct.size() > most) {
            throw new SwarmException(ErrorCode.INVALID,
                    name + ": " + distinct.size() + " are too many; allowed are " + most);
        }
        for (var word : distinct) {
            if (!isPlainWord(word) && !WORD.matcher(word).matches()) {
                throw new SwarmException(ErrorCode.INVALID, name + ": '" + word
                        + "' is not allowed; allowed are 1 to 63 characters, but no blanks and commas");
            }
        }
        return distinct;
    }

    /** Whether it is a word in ASCII. Every read and write checks its labels, and the pattern is slow. */
    private static boolean isPlainWord(String word) {
        for (int at = 0; at < word.length(); at++) {
            char character = word.charAt(at);
            if (character <= ' ' || character > '~' || character == ',') {
                return false;
            }
        }
        return !word.isEmpty() && word.length() <= MAX_WORD;
    }
}
