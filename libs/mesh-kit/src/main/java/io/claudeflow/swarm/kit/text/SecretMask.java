package io.claudeflow.swarm.kit.text;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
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
    /** The Base64 forms need ten times the memory of the others, so only this many secrets of files get them. */
    private static final int MAX_ENCODED_SECRETS = 5_000;

    private static final int MAX_PREFIX_LENGTH = 4;
    /** The name of a secret that is the value of no variable. */
    private static final String UNNAMED = "";
    /** Files may have thousands of secrets, so a shorter form, such as the last line of one in Base64, would be found by chance. */
    private static final int MIN_UNNAMED_LENGTH = 6;

    /** Maps each form of a secret to the name of its variable. A form is UTF-8 text that has one character for each byte. */
    private final TreeMap<String, String> variables = new TreeMap<>();
    private final CutSecrets cuts = new CutSecrets();
    /** The number of bytes that a search has to look at, by the first bytes of a form. With it, most places of a text need no search. */
    private final Map<Integer, Integer> reachByPrefix = new HashMap<>();
    private final int prefixLength;
    private final int maxReach;

    /** @param before what stands before the secret in the line of its file, such as {@code API_KEY=}; empty: nothing is known */
    public record Value(String before, String secret) {}

    /** @param secrets values by the names of their variables */
    public SecretMask(Map<String, String> secrets) {
        this(mask -> secrets.forEach((name, secret) -> mask.add(secret, name, true)));
    }

    private SecretMask(Consumer<SecretMask> fill) {
        fill.accept(this);
        prefixLength = Math.min(MAX_PREFIX_LENGTH,
                variables.keySet().stream().mapToInt(String::length).min().orElse(0));
        Stream.concat(variables.keySet().stream(), cuts.wholes().stream())
                .forEach(form -> reachByPrefix.merge(prefix(form, 0), form.length() + CutSecrets.LOOKAHEAD, Math::max));
        maxReach = reachByPrefix.values().stream().reduce(0, Math::max);
    }

    /** Returns a mask for secrets that are the values of no variables, such as those in files. The most important ones come first. */
    public static SecretMask ofValues(Collection<Value> values) {
        return new SecretMask(mask -> {
            var added = new HashSet<String>();
            for (var value : values) {
                if (added.add(value.secret())) {
                    mask.add(value.secret(), UNNAMED, added.size() <= MAX_ENCODED_SECRETS);
                }
                if (!value.before().isBlank()) {
                    mask.cuts.addSetting(oneCharPerByte(value.before()),
                            oneCharPerByte(value.secret().lines().findFirst().orElse("")), UNNAMED);
                }
            }
        });
    }

    /** Returns a mask for the secrets of both. */
    public SecretMask and(SecretMask other) {
        return isEmpty() ? other : other.isEmpty() ? this : new SecretMask(mask -> {
            for (var part : List.of(this, other)) {
                part.variables.forEach(mask::addForm);
                mask.cuts.addAll(part.cuts);
            }
        });
    }

    /** Whether there is nothing to mask. */
    public boolean isEmpty() {
        return variables.isEmpty();
    }

    private void add(String secret, String name, boolean inBase64) {
        var lines = secret.strip().lines().map(String::strip).toList();
        var parts = lines.stream().filter(line -> lines.size() == 1 || line.length() >= MIN_LINE_LENGTH).toList();
        parts.forEach(line -> cuts.addLine(oneCharPerByte(line), name));
        Stream.concat(parts.stream().flatMap(SecretMask::escaped),
                inBase64 && !secret.isBlank() ? encoded(secret) : Stream.empty())
                .distinct()
                .filter(form -> !form.isBlank())
                .map(SecretMask::oneCharPerByte)
                .filter(form -> !name.equals(UNNAMED) || form.length() >= MIN_UNNAMED_LENGTH)
                .forEach(form -> addForm(form, name));
    }

    private void addForm(String form, String name) {
        variables.merge(form, name, (first, second) -> second.equals(UNNAMED) ? first : second);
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

    private record Match(int start, int end, String variable) {}

    /** Returns the secrets that begin before {@code limit}, in a text that has one character for each byte. */
    private List<Match> matches(String bytes, int limit) {
        var matches = new ArrayList<Match>();
        int end = isEmpty() ? 0 : Math.min(limit, bytes.length() - prefixLength + 1);
        for (int at = 0; at < end; at++) {
            var reach = reachByPrefix.get(prefix(bytes, at));
            var match = reach == null
                    ? null
                    : longestMatch(bytes.substring(at, Math.min(bytes.length(), at + reach)), at);
            if (match != null) {
                matches.add(match);
                at = match.end() - 1;
            }
        }
        return matches;
    }

    /** Returns the whole or cut secret with which {@code rest} begins, which is the text from {@code start} on. */
    private @Nullable Match longestMatch(String rest, int start) {
        var form = variables.floorEntry(rest);
        while (form != null && !rest.startsWith(form.getKey())) {
            form = variables.floorEntry(rest.substring(0, CutSecrets.sharedLength(rest, form.getKey())));
        }
        var whole = form == null ? null : new Match(start, start + form.getKey().length(), form.getValue());
        var cut = cuts.atStartOf(rest).orElse(null);
        return cut == null || whole != null && whole.end() >= start + cut.length()
                ? whole
                : new Match(start, start + cut.length(), cut.variable());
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
        return names(variables.values().stream());
    }

    /** The names of the variables whose values are in the text. */
    public Set<String> variablesIn(String text) {
        return names(matches(text).stream().map(Match::variable));
    }

    private static Set<String> names(Stream<String> names) {
        return names.filter(name -> !name.equals(UNNAMED))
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
            return maskUpTo(text, Math.max(text.lastIndexOf('\n') + 1, text.length() - maxReach + 1));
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
            found.addAll(names(matches.stream().map(Match::variable)));
            int end = Math.max(matches.isEmpty() ? 0 : matches.getLast().end(), safeEnd);
            heldBack = text.substring(end);
            return masked(text, matches, end);
        }
    }
}
