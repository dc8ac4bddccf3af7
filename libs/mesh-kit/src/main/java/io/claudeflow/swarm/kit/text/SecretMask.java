package io.claudeflow.swarm.kit.text;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Replaces secrets in a text by {@value #STARS}. It also masks the forms in which programs often print them: quoted by a shell, escaped for JSON or a
 * URL, and in Base64, with or without line breaks. A secret of several lines is masked line by line. This class is thread-safe.
 */
public final class SecretMask {
    public static final SecretMask NONE = new SecretMask(Map.of());
    public static final String STARS = "***";
    /** Shorter lines of a secret with several lines, such as a brace, are too common to be masked. */
    private static final int MIN_LINE_LENGTH = 4;
    /** The line lengths of the base64 command and MIME, of OpenSSL, and of Ruby. */
    private static final List<Integer> BASE64_WIDTHS = List.of(76, 64, 60);
    /** Inside other Base64 text, a shorter secret would be found by chance. */
    private static final int MIN_EMBEDDED_LENGTH = 8;
    private static final int WINDOW_LENGTH = 8;
    /** This many windows cover the Base64 text of a secret of 384 bytes. Each window makes the search slower. */
    private static final int MAX_WINDOWS = 64;
    /** The group is the random part of a token. What comes before it, such as {@code sk-live-}, is no secret. */
    private static final Pattern TOKEN = Pattern
            .compile("[\\w+/-]{0,64}?(?=[A-Za-z]*+\\d++[A-Za-z]++\\d)([A-Za-z\\d]{12})[\\w+/-]*+=*");
    /** A token that is cut off is masked if this much of its random part is left. */
    private static final int MIN_CUT_LENGTH = 8;
    private static final int MAX_CUT_LENGTH = 128;

    private static final int MAX_PREFIX_LENGTH = 4;
    /** The name of a secret that is the value of no variable. */
    private static final String UNNAMED = "";
    /** Files may have thousands of secrets, so a shorter form, such as the last line of one in Base64, would be found by chance. */
    private static final int MIN_UNNAMED_LENGTH = 6;

    /** Maps each form of a secret to the name of its variable. A form is UTF-8 text that has one character for each byte. */
    private final Map<String, String> variables = new HashMap<>();
    /** The forms by their first bytes, the longest one first. With it, the time of a search hardly depends on the number of secrets. */
    private final Map<Integer, List<String>> byPrefix;
    private final int prefixLength;
    private final int maxFormLength;

    /** @param secrets values by the names of their variables */
    public SecretMask(Map<String, String> secrets) {
        this(secrets.entrySet().stream().flatMap(secret -> named(secret.getValue(), secret.getKey())));
    }

    private SecretMask(Stream<Map.Entry<String, String>> forms) {
        forms.forEach(form -> variables.merge(form.getKey(), form.getValue(),
                (first, second) -> second.equals(UNNAMED) ? first : second));
        var all = variables.keySet().stream().sorted(Comparator.comparingInt(String::length).reversed()).toList();
        maxFormLength = all.isEmpty() ? 0 : all.getFirst().length();
        prefixLength = all.isEmpty() ? 0 : Math.min(MAX_PREFIX_LENGTH, all.getLast().length());
        byPrefix = all.stream().collect(Collectors.groupingBy(form -> prefix(form, 0)));
    }

    /** Returns a mask for secrets that are the values of no variables, such as those in files. */
    public static SecretMask ofValues(Collection<String> secrets) {
        return new SecretMask(secrets.stream()
                .distinct()
                .flatMap(secret -> named(secret, UNNAMED))
                .filter(form -> form.getKey().length() >= MIN_UNNAMED_LENGTH));
    }

    /** Returns a mask for the secrets of both. */
    public SecretMask and(SecretMask other) {
        return isEmpty()
                ? other
                : other.isEmpty()
                        ? this
                        : new SecretMask(
                                Stream.concat(variables.entrySet().stream(), other.variables.entrySet().stream()));
    }

    /** Whether there is nothing to mask. */
    public boolean isEmpty() {
        return variables.isEmpty();
    }

    private static Stream<Map.Entry<String, String>> named(String secret, String name) {
        return forms(secret).filter(form -> !form.isBlank()).map(form -> Map.entry(oneCharPerByte(form), name));
    }

    private static Stream<String> forms(String secret) {
        var lines = secret.strip().lines().map(String::strip).toList();
        var parts = lines.stream().filter(line -> lines.size() == 1 || line.length() >= MIN_LINE_LENGTH);
        return Stream.concat(parts.flatMap(SecretMask::escaped),
                secret.isBlank() ? Stream.empty() : Stream.concat(encoded(secret), beginnings(secret.strip())));
    }

    /** Returns what a shortened line may show of a random token. The beginnings of other secrets, such as addresses, occur in harmless text. */
    private static Stream<String> beginnings(String secret) {
        var token = TOKEN.matcher(secret);
        return token.matches()
                ? IntStream.range(token.start(1) + MIN_CUT_LENGTH, Math.min(secret.length(), MAX_CUT_LENGTH + 1))
                        .mapToObj(end -> secret.substring(0, end))
                : Stream.empty();
    }

    private static Stream<String> encoded(String secret) {
        var alone = Stream.of(secret, secret + "\n", secret.strip())
                .map(SecretMask::base64)
                .flatMap(SecretMask::wrapped);
        return Stream.concat(alone, embedded(secret.strip()).flatMap(SecretMask::windows))
                .flatMap(form -> Stream.of(form, form.replace('+', '-').replace('/', '_')));
    }

    /** Returns the text itself and short substrings of it (windows). A line break in the text prevents only the windows that it falls into from matching. */
    private static Stream<String> windows(String text) {
        return Stream.concat(Stream.of(text, text.substring(text.length() - WINDOW_LENGTH)),
                IntStream.range(0, Math.min(MAX_WINDOWS, text.length() / WINDOW_LENGTH))
                        .mapToObj(at -> text.substring(at * WINDOW_LENGTH, (at + 1) * WINDOW_LENGTH)));
    }

    /** The text itself, and the lines into which programs break it. */
    private static Stream<String> wrapped(String text) {
        var lines = BASE64_WIDTHS.stream()
                .flatMap(width -> IntStream.iterate(0, at -> at < text.length(), at -> at + width)
                        .mapToObj(at -> text.substring(at, Math.min(text.length(), at + width))));
        return Stream.concat(Stream.of(text), lines.filter(line -> line.length() >= MIN_LINE_LENGTH));
    }

    /**
     * Returns the Base64 characters that depend only on the secret when it is encoded together with other text, as in HTTP basic authentication. There
     * is one result for each of the three possible byte alignments.
     */
    private static Stream<String> embedded(String secret) {
        int bytes = oneCharPerByte(secret).length();
        return bytes < MIN_EMBEDDED_LENGTH
                ? Stream.empty()
                : IntStream.range(0, 3)
                        .mapToObj(prefixLength -> base64(" ".repeat(prefixLength) + secret).substring(
                                Math.ceilDiv(prefixLength * 4, 3),
                                (prefixLength + bytes) * 4 / 3));
    }

    private static Stream<String> escaped(String line) {
        var json = JsonText.quoted(line);
        var url = URLEncoder.encode(line, StandardCharsets.UTF_8);
        return Stream.of(line, line.replace("'", "'\\''"), dollarQuoted(line, true), dollarQuoted(line, false),
                json.substring(1, json.length() - 1), url, url.replace("+", "%20"));
    }

    /**
     * Escapes the line as bash does when it traces a word with control characters, between {@code $'} and {@code '}. Without a UTF-8 locale, bash also
     * escapes all bytes that are not ASCII.
     */
    private static String dollarQuoted(String line, boolean escapeNonAscii) {
        var quoted = line.replace("\\", "\\\\").replace("'", "\\'").replace("\t", "\\t");
        return escapeNonAscii
                ? oneCharPerByte(quoted).chars()
                        .mapToObj(c -> c > Byte.MAX_VALUE ? "\\" + Integer.toOctalString(c) : Character.toString(c))
                        .collect(Collectors.joining())
                : quoted;
    }

    private static String base64(String text) {
        return Base64.getEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String oneCharPerByte(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private int prefix(String bytes, int start) {
        int prefix = 0;
        for (int at = start; at < start + prefixLength; at++) {
            prefix = prefix << Byte.SIZE | bytes.charAt(at);
        }
        return prefix;
    }

    private record Match(int start, String form) {
        int end() {
            return start + form.length();
        }
    }

    /** Returns the secrets that begin before {@code limit}, in a text that has one character for each byte. */
    private List<Match> matches(String bytes, int limit) {
        var matches = new ArrayList<Match>();
        int end = isEmpty() ? 0 : Math.min(limit, bytes.length() - prefixLength + 1);
        for (int at = 0; at < end; at++) {
            for (var form : byPrefix.getOrDefault(prefix(bytes, at), List.of())) {
                if (bytes.startsWith(form, at)) {
                    matches.add(new Match(at, form));
                    at += form.length() - 1;
                    break;
                }
            }
        }
        return matches;
    }

    private List<Match> matches(String text) {
        return isEmpty() ? List.of() : matches(oneCharPerByte(text), Integer.MAX_VALUE);
    }

    private static byte[] masked(String bytes, List<Match> matches, int end) {
        var masked = new StringBuilder();
        int position = 0;
        for (var match : matches) {
            masked.append(bytes, position, match.start()).append(STARS);
            position = match.end();
        }
        return masked.append(bytes, position, end).toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The text without the secrets. */
    public String on(String text) {
        var matches = matches(text);
        if (matches.isEmpty()) {
            return text;
        }
        var bytes = oneCharPerByte(text);
        return new String(masked(bytes, matches, bytes.length()), StandardCharsets.UTF_8);
    }

    /** Returns the number of places at which the text has a secret. */
    public int count(String text) {
        return matches(text).size();
    }

    /** Returns the names of all variables whose values this mask replaces. */
    public Set<String> variables() {
        return names(variables.keySet().stream());
    }

    /** The names of the variables whose values are in the text. */
    public Set<String> variablesIn(String text) {
        return names(matches(text).stream().map(Match::form));
    }

    private Set<String> names(Stream<String> forms) {
        return forms.map(form -> variables.getOrDefault(form, UNNAMED))
                .filter(name -> !name.equals(UNNAMED))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Begins to mask one stream of bytes. */
    public Filter filter() {
        return new Filter();
    }

    /** Masks a stream. It holds back the end of an unfinished line, where a secret may have begun. Only one thread may pass bytes to it. */
    public final class Filter {
        private final Set<String> found = new ConcurrentSkipListSet<>();
        private String heldBack = "";

        /** Returns the names of the variables whose values the filter has masked so far. Any thread may call this method. */
        public Set<String> found() {
            return Collections.unmodifiableSet(found);
        }

        /** Takes the next bytes, and returns those that can be passed on. */
        public byte[] next(byte[] bytes, int count) {
            if (isEmpty()) {
                return Arrays.copyOf(bytes, count);
            }
            var text = heldBack + new String(bytes, 0, count, StandardCharsets.ISO_8859_1);
            return maskUpTo(text, Math.max(text.lastIndexOf('\n') + 1, text.length() - maxFormLength + 1));
        }

        /** Returns the rest at the end of the stream. */
        public byte[] end() {
            return maskUpTo(heldBack, heldBack.length());
        }

        /**
         * Returns the masked text up to {@code safeEnd}, or to the end of a secret that crosses it, and holds back the rest.
         *
         * @param safeEnd every secret that begins before this index is completely contained in the text
         */
        private byte[] maskUpTo(String text, int safeEnd) {
            var matches = matches(text, safeEnd);
            found.addAll(names(matches.stream().map(Match::form)));
            int end = Math.max(matches.isEmpty() ? 0 : matches.getLast().end(), safeEnd);
            heldBack = text.substring(end);
            return masked(text, matches, end);
        }
    }
}
