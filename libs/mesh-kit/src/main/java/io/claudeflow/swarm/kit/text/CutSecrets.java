package io.claudeflow.swarm.kit.text;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what is left of a secret in a line that was shortened. All texts have one character for each byte. Only its mask fills it, before any search. */
final class CutSecrets {
    /** The number of bytes after a cut that may tell it from a different word. */
    static final int LOOKAHEAD = 3;
    /** The group is the random part of a token. What comes before it, such as {@code sk-live-}, is no secret. */
    private static final Pattern TOKEN = Pattern
            .compile("[\\w+/-]{0,64}?(?=[A-Za-z]*+\\d++[A-Za-z]++\\d)([A-Za-z\\d]{12})[\\w+/-]*+=*");
    /** Ordinary words and names have none of these sequences. */
    private static final Pattern UNUSUAL = Pattern
            .compile("\\d[A-Za-z]|[a-z][A-Z].?[A-Z\\d]|[A-Z]{2}[a-z]|[!#%&*+^~$?]");
    /** The end of a line, or an ellipsis. */
    private static final Pattern AFTER_CUT = Pattern.compile("[\\r\\n]|\\z|\\.{3}|\\xE2\\x80\\xA6");
    private static final int MIN_LENGTH = 8;
    private static final int MIN_LENGTH_AFTER_NAME = 3;

    /** @param isToken whether the beginning is so random that it is masked whatever follows it */
    private record Rule(int minLength, boolean isToken, String variable) {}

    record Cut(int length, String variable) {}

    private final TreeMap<String, Rule> rules = new TreeMap<>();

    /** The beginning of an address or of ordinary words occurs in harmless text, so it is not searched for. */
    void addLine(String line, String variable) {
        var token = TOKEN.matcher(line);
        var unusual = UNUSUAL.matcher(line);
        if (token.matches()) {
            add(line, new Rule(token.start(1) + MIN_LENGTH, true, variable));
        } else if (!line.contains("://") && unusual.find()) {
            add(line, new Rule(Math.max(MIN_LENGTH, unusual.end()), false, variable));
        }
    }

    /** After the name of its setting, any beginning of a secret is certain. */
    void addSetting(String name, String line, String variable) {
        add(name + line, new Rule(name.length() + MIN_LENGTH_AFTER_NAME, false, variable));
    }

    private void add(String whole, Rule rule) {
        if (rule.minLength() < whole.length()) {
            rules.putIfAbsent(whole, rule);
        }
    }

    void addAll(CutSecrets other) {
        other.rules.forEach(rules::putIfAbsent);
    }

    /** Returns the texts whose beginnings are searched for. */
    Set<String> wholes() {
        return rules.keySet();
    }

    /** Returns the cut secret with which the text begins. In sorted order, the secrets that share most with the text are its two neighbours. */
    Optional<Cut> atStartOf(String text) {
        var below = rules.floorEntry(text);
        if (below != null && text.startsWith(below.getKey())
                && sharedLength(text, Objects.requireNonNullElse(rules.higherKey(text), "")) <= below.getKey()
                        .length()) {
            return Optional.empty();
        }
        return Stream.concat(Stream.ofNullable(below), Stream.ofNullable(rules.higherEntry(text)))
                .flatMap(neighbour -> cut(text, neighbour).stream())
                .reduce((first, second) -> first.length() >= second.length() ? first : second);
    }

    private static Optional<Cut> cut(String text, Map.Entry<String, Rule> secret) {
        int length = sharedLength(text, secret.getKey());
        var rule = secret.getValue();
        return length >= rule.minLength()
                && (rule.isToken() || AFTER_CUT.matcher(text).region(length, text.length()).lookingAt())
                        ? Optional.of(new Cut(length, rule.variable()))
                        : Optional.empty();
    }

    static int sharedLength(String one, String other) {
        int length = 0;
        while (length < Math.min(one.length(), other.length()) && one.charAt(length) == other.charAt(length)) {
            length++;
        }
        return length;
    }
}
