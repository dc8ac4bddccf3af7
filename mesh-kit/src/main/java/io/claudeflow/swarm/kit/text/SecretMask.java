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
 * Replaces secrets in a text by {@value #STARS}. It also knows the forms in which programs often print them: quoted by a shell, escaped for
 * JSON or a URL, and in Base64, also with line breaks. A secret of several lines is masked line by line. Any thread.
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
    private static final int WINDOW = 8;
    /** They cover a secret of 384 bytes. Each one makes the search slower. */
    private static final int MAX_WINDOWS = 64;

    /** Matches bytes of UTF-8, each as one character; null: there is nothing to mask. */
    private final @Nullable Pattern forms;
    private final int longest;
    /** The name of the variable for each form. */
    private final Map<String, String> variables = new HashMap<>();

    /** @param secrets values by the names of their variables */
    public SecretMask(Map<String, String> secrets) {
        secrets.forEach((name, secret) -> forms(secret).filter(form -> !form.isBlank())
                .forEach(form -> variables.put(bytewise(form), name)));
        var all = variables.keySet().stream().sorted(Comparator.comparingInt(String::length).reversed()).toList();
        longest = all.isEmpty() ? 0 : all.getFirst().length();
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

    /** The text itself, and short parts of it, of which a line break at any place spoils only one. */
    private static Stream<String> windows(String text) {
        return Stream.concat(Stream.of(text, text.substring(text.length() - WINDOW)),
                IntStream.range(0, Math.min(MAX_WINDOWS, text.length() / WINDOW))
                        .mapToObj(at -> text.substring(at * WINDOW, (at + 1) * WINDOW)));
    }

    /** The text itself, and the lines into which programs break it. */
    private static Stream<String> wrapped(String text) {
        var lines = BASE64_WIDTHS.stream()
                .flatMap(width -> IntStream.iterate(0, at -> at < text.length(), at -> at + width)
                        .mapToObj(at -> text.substring(at, Math.min(text.length(), at + width))));
        return Stream.concat(Stream.of(text), lines.filter(line -> line.length() >= MIN_LINE_LENGTH));
    }

    /** The characters that depend only on the secret when it is encoded with other text, as in HTTP's basic authentication. */
    private static Stream<String> embedded(String secret) {
        int bytes = bytewise(secret).length();
        return bytes < MIN_EMBEDDED_LENGTH
                ? Stream.empty()
                : IntStream.range(0, 3)
                        .mapToObj(before -> base64(" ".repeat(before) + secret).substring(Math.ceilDiv(before * 4, 3),
                                (before + bytes) * 4 / 3));
    }

    private static Stream<String> escaped(String line) {
        var json = JsonText.quoted(line);
        var url = URLEncoder.encode(line, StandardCharsets.UTF_8);
        return Stream.of(line, line.replace("'", "'\\''"), dollarQuoted(line, true), dollarQuoted(line, false),
                json.substring(1, json.length() - 1), url, url.replace("+", "%20"));
    }

    /** As bash traces a word with control characters, between {@code $'} and {@code '}. Without a UTF-8 locale, it escapes all but ASCII. */
    private static String dollarQuoted(String line, boolean ascii) {
        var quoted = line.replace("\\", "\\\\").replace("'", "\\'").replace("\t", "\\t");
        return ascii
                ? bytewise(quoted).chars()
                        .mapToObj(c -> c > Byte.MAX_VALUE ? "\\" + Integer.toOctalString(c) : Character.toString(c))
                        .collect(Collectors.joining())
                : quoted;
    }

    private static String base64(String text) {
        return Base64.getEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String bytewise(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** The text without the secrets. */
    public String on(String text) {
        return forms == null
                ? text
                : new String(forms.matcher(bytewise(text)).replaceAll(STARS).getBytes(StandardCharsets.ISO_8859_1),
                        StandardCharsets.UTF_8);
    }

    /** The names of all its variables. */
    public Set<String> variables() {
        return new TreeSet<>(variables.values());
    }

    /** The names of the variables whose values are in the text. */
    public Set<String> variablesIn(String text) {
        return forms == null
                ? Set.of()
                : forms.matcher(bytewise(text))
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

    /** Masks a stream. It holds back the end of an unfinished line, where a secret may have begun. One thread. */
    public final class Filter {
        private final Set<String> found = new ConcurrentSkipListSet<>();
        private String held = "";

        /** The names of the variables whose values it has masked so far. Any thread. */
        public Set<String> found() {
            return Collections.unmodifiableSet(found);
        }

        /** Takes the next bytes, and returns those that can be passed on. */
        public byte[] next(byte[] bytes, int count) {
            if (forms == null) {
                return Arrays.copyOf(bytes, count);
            }
            var text = held + new String(bytes, 0, count, StandardCharsets.ISO_8859_1);
            return pass(forms, text, Math.max(text.lastIndexOf('\n') + 1, text.length() - longest + 1));
        }

        /** Returns the rest at the end of the stream. */
        public byte[] end() {
            return forms == null ? new byte[0] : pass(forms, held, held.length());
        }

        /** @param certain every secret that begins before this index is in the text completely */
        private byte[] pass(Pattern pattern, String text, int certain) {
            var passed = new StringBuilder();
            int done = 0;
            for (var match = pattern.matcher(text); match.find() && match.start() < certain; done = match.end()) {
                passed.append(text, done, match.start()).append(STARS);
                found.add(variable(match));
            }
            int end = Math.max(done, certain);
            held = text.substring(end);
            return passed.append(text, done, end).toString().getBytes(StandardCharsets.ISO_8859_1);
        }
    }
}
