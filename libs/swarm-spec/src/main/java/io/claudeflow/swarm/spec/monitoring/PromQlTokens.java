package io.claudeflow.swarm.spec.monitoring;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Splits PromQL into tokens, and reads them in order. A method that finds something unexpected throws IllegalArgumentException. */
final class PromQlTokens {
    private static final Pattern SKIPPED = Pattern.compile("(?:[ \\t\\r\\n]|#[^\\r\\n]*+)*+");
    private static final Pattern UNICODE_ESCAPE = Pattern
            .compile("\\\\(?:x[0-7]\\p{XDigit}|u[0-9a-cA-C]\\p{XDigit}{3})");
    private static final String ESCAPES = "abfnrtv\\";
    private static final String ESCAPED = "\007\b\f\n\r\t\013\\";

    private final String text;
    private Token next;

    /** The kinds of tokens, in the order in which they are tried. */
    enum Kind {
        /** A year is left out: nothing here is kept that long, and large numbers of years overflow. */
        DURATION("(?=[0-9]+[wdhms])(?:[0-9]{1,3}w)?(?:[0-9]{1,4}d)?(?:[0-9]{1,5}h)?(?:[0-9]{1,7}m(?!s))?"
                + "(?:[0-9]{1,9}s)?(?:[0-9]{1,9}ms)?(?<=[wdhms])(?![\\w.])"), //
        NUMBER("(?:0[xX]\\p{XDigit}{1,15}|(?:[0-9]{1,30}\\.?[0-9]{0,30}|\\.[0-9]{1,30})(?:[eE][-+]?[0-9]{1,2})?)(?![\\w.])"
                + "|(?i:inf|nan)(?![\\w:])"), //
        NAME("[a-zA-Z_][\\w:]*+"), //
        STRING("\"(?:[^\"\\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\\\n]|\\\\.)*+'|`[^`]*+`"), //
        SYMBOL("==|!=|<=|>=|=~|!~|[-+*/%^<>=(){}\\[\\],:@]"), //
        END("\\z");

        private final String form;

        Kind(String form) {
            this.form = form;
        }
    }

    private static final Map<Kind, Pattern> FORMS = Stream.of(Kind.values())
            .collect(Collectors.toUnmodifiableMap(kind -> kind, kind -> Pattern.compile(kind.form)));

    /** @param end the offset after its last character */
    record Token(Kind kind, String text, int end) {
        /** Keywords may be written in any case. */
        String word() {
            return text.toLowerCase(Locale.ROOT);
        }
    }

    PromQlTokens(String text) {
        this.text = text;
        next = read(text, 0);
    }

    private static Token read(String text, int from) {
        var skipped = SKIPPED.matcher(text).region(from, text.length());
        int begin = skipped.lookingAt() ? skipped.end() : from;
        for (var kind : Kind.values()) {
            var match = Objects.requireNonNull(FORMS.get(kind)).matcher(text).region(begin, text.length());
            if (match.lookingAt()) {
                return new Token(kind, match.group(), match.end());
            }
        }
        throw new IllegalArgumentException("character " + (begin + 1) + " begins no number, duration, name or string");
    }

    Token peek() {
        return next;
    }

    Token take() {
        var taken = next;
        next = read(text, taken.end());
        return taken;
    }

    Token take(Kind kind, String what) {
        if (next.kind() != kind) {
            throw unexpected(what);
        }
        return take();
    }

    /** Takes the next token if it is that symbol or keyword. */
    boolean accept(String word) {
        boolean found = next.word().equals(word);
        if (found) {
            var _ = take();
        }
        return found;
    }

    void expect(String symbol) {
        if (!accept(symbol)) {
            throw unexpected("'" + symbol + "'");
        }
    }

    IllegalArgumentException unexpected(String what) {
        return new IllegalArgumentException(what + " is expected " + (next.kind() == Kind.END
                ? "at the end"
                : "at character " + (next.end() - next.text().length() + 1) + ", where it has " + next.text()));
    }

    /** Takes a string, and returns its value. */
    String string() {
        var quoted = take(Kind.STRING, "a string").text();
        char quote = quoted.charAt(0);
        var inner = quoted.substring(1, quoted.length() - 1);
        if (inner.chars().anyMatch(one -> one == 0xFFFD) || !StandardCharsets.UTF_8.newEncoder().canEncode(inner)) {
            throw new IllegalArgumentException("the string " + quoted + " is not valid Unicode");
        }
        return quote == '`' ? inner : unescaped(inner, quote);
    }

    private static String unescaped(String inner, char quote) {
        var value = new StringBuilder();
        int at = 0;
        while (at < inner.length()) {
            char one = inner.charAt(at);
            var code = UNICODE_ESCAPE.matcher(inner).region(at, inner.length());
            if (one != '\\') {
                value.append(one);
                at++;
            } else if (code.lookingAt()) {
                value.append((char) Integer.parseInt(code.group().substring(2), 16));
                at = code.end();
            } else {
                char escape = inner.charAt(at + 1);
                if (escape != quote && ESCAPES.indexOf(escape) < 0) {
                    throw new IllegalArgumentException(
                            "\\" + escape + " is not an escape in a string; write \\\\" + escape);
                }
                value.append(escape == quote ? quote : ESCAPED.charAt(ESCAPES.indexOf(escape)));
                at += 2;
            }
        }
        return value.toString();
    }
}
