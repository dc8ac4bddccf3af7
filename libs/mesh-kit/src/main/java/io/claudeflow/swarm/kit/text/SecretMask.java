package io.claudeflow.swarm.kit.text;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

    /** Matches all forms of the secrets in UTF-8 text that has one character for each byte. It is null if there is nothing to mask. */
    private final @Nullable Pattern forms;
    private final int maxFormLength;
    /** Maps each form of a secret to the name of its variable. */
    private final Map<String, String> variables = new HashMap<>();

    /** @param secrets values by the names of their variables */
    public SecretMask(Map<String, String> secrets) {
        secrets.forEach((name, secret) -> forms(secret).filter(form -> !form.isBlank())
                .forEach(form -> variables.put(oneCharPerByte(form), name)));
        var all = variables.keySet().stream().sorted(Comparator.comparingInt(String::length).reversed()).toList();
        maxFormLength = all.isEmpty() ? 0 : all.getFirst().length();
        forms = all.isEmpty()
                ? null
                : Pattern.compile(all.stream().map(Pattern::quote).collect(Collectors.joining("|")));
    }

    private static Stream<String> forms(String secret) {
        var lines = secret.strip().lines().map(String::strip).toList();
        var parts = lines.stream().filter(line -> lines.size() == 1 || line.length() >= MIN_LINE_LENGTH);
        return Stream.concat(parts.flatMap(SecretMask::escaped),
                secret.isBlank() ? Stream.empty() : encoded(secret));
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

    /** The text without the secrets. */
    public String on(String text) {
        return forms == null
                ? text
                : new String(
                        forms.matcher(oneCharPerByte(text)).replaceAll(STARS).getBytes(StandardCharsets.ISO_8859_1),
                        StandardCharsets.UTF_8);
    }

    /** Returns the names of all variables whose values this mask replaces. */
    public Set<String> variables() {
        return new TreeSet<>(variables.values());
    }

    /** The names of the variables whose values are in the text. */
    public Set<String> variablesIn(String text) {
        return forms == null
                ? Set.of()
                : forms.matcher(oneCharPerByte(text))
                        .results()
                        .map(this::variable)
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    private String variable(MatchResult match) {
        return Objects.requireNonNull(variables.get(match.group()));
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
            if (forms == null) {
                return Arrays.copyOf(bytes, count);
            }
            var text = heldBack + new String(bytes, 0, count, StandardCharsets.ISO_8859_1);
            return maskUpTo(forms, text, Math.max(text.lastIndexOf('\n') + 1, text.length() - maxFormLength + 1));
        }

        /** Returns the rest at the end of the stream. */
        public byte[] end() {
            return forms == null ? new byte[0] : maskUpTo(forms, heldBack, heldBack.length());
        }

        /**
         * Returns the masked text up to {@code safeEnd}, or to the end of a secret that crosses it, and holds back the rest.
         *
         * @param safeEnd every secret that begins before this index is completely contained in the text
         */
        private byte[] maskUpTo(Pattern pattern, String text, int safeEnd) {
            var masked = new StringBuilder();
            int position = 0;
            for (var match = pattern.matcher(text); match.find() && match.start() < safeEnd; position = match.end()) {
                masked.append(text, position, match.start()).append(STARS);
                found.add(variable(match));
            }
            int end = Math.max(position, safeEnd);
            heldBack = text.substring(end);
            return masked.append(text, position, end).toString().getBytes(StandardCharsets.ISO_8859_1);
        }
    }
}
