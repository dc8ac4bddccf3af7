package io.claudeflow.swarm.kit.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks what looks like a secret in output whose secrets are not known, such as a log of CI. It remembers the values that it has found, so that a
 * {@link SecretMask} can also mask them where nothing gives them away. Its time grows only with the length of the text. One thread.
 */
public final class LikelySecrets {
    /** Each value makes a {@link SecretMask} slower. */
    private static final int MAX_REMEMBERED = 32;
    private static final String VALUE = "\\\\?[\"']?(?<secret>(?<=\")[^\"\\n]{4,500}+(?=\")|(?<=')[^'\\n]{4,500}+(?=')|[^\\s\"']{4,}+)";
    /** Private keys, the tokens of well-known services, and passwords in addresses. */
    private static final List<Pattern> CERTAIN = List.of(
            Pattern.compile("PRIVATE KEY(?: BLOCK)?-----(?<secret>[^-]{1,10000}+)(?=-----END)"),
            Pattern.compile("(?<![\\w-])(?<secret>(?:gh[pousr]_|github_pat_|[sr]k_(?:live|test)_)\\w{8,}+"
                    + "|(?:gl(?:pat|ptt|dt|rt|cbt|oas)-|xox[a-z]-)[\\w.-]{8,}+|(?:sk-|AIza|pypi-Ag)[\\w-]{16,}+"
                    + "|(?:npm|hf)_[A-Za-z0-9]{30,}+|(?:AKIA|ASIA)[A-Z0-9]{16}|eyJ[\\w-]{8,}+\\.[\\w.-]{8,}+)"),
            Pattern.compile("://(?:[^/\\s:@]{0,200}+:|(?=[^/\\s:@]{12}))(?<secret>[^/\\s]{1,500})@"));
    /** Headers, options and settings whose names say that a secret follows. A word that further words follow is a message. */
    private static final List<Pattern> NAMED = List.of(
            Pattern.compile("(?i)(?:authorization[\"']?\\h?[:=]\\h?[\"']?(?:(?:bearer|basic|token) )?+(?![a-z]++ [a-z])"
                    + "|\\bbearer (?![a-z]++\\b))(?<secret>[^\\s\"']{4,}+)"),
            Pattern.compile("(?<!\\S)(?:--?[\\w-]{0,30}(?:password|token|secret|api-?key) (?![a-z]++ [a-z]|-)"
                    + "|(?:-u|--user) [\"']?[^\\s:]{1,100}+:(?!\\d++\\s)|(?:login|mysql\\w{0,5}|sshpass)\\b.{0,200}? -p ?+)"
                    + VALUE),
            Pattern.compile("(?i)(?:(?<!unexpected )token|secret|passw(?:or)?d|passphrase|[_.-](?:pass|pwd|auth|dsn)"
                    + "|credentials?|cookie|(?:api|access|account|private|secret)[_-]?key|(?-i:_KEY)|(?:signature|[?&]sig)(?==))"
                    + "(?-i:_[A-Z0-9_]{1,30})?\\\\?[\"']?(?:=(?![=>\\h])|\\h{0,20}+(?:=>|:=|[=:](?![=:]))\\h{0,20}+(?![a-z]++ [a-z]))"
                    + VALUE));
    /** What stands in the place of a secret: a common word, a mask, the name of a variable, or source code. */
    private static final Pattern HARMLESS = Pattern.compile(
            "(?i:true|false|none|null|undefined|unset|missing|required|invalid|expired|read|write|str(?:ing)?|\\[masked])\\W?"
                    + "|\\*+|\\$\\{.*|\\$[A-Z_]+|[A-Z]+_[A-Z_]+\\W?|[A-Za-z_.]+[(\\[](?:.*[)\\]]\\W?)?");
    private static final Pattern BASE64 = Pattern.compile("(?<secret>[\\w+/-]{20,}+={0,2})");
    private static final Pattern ALPHANUMERIC = Pattern.compile("(?<secret>[A-Za-z0-9]{20,}+)");
    private static final Pattern PIECE = Pattern.compile("[A-Z]?[a-z]+|[A-Z]+|\\d+");
    /** A wrong checksum is a common cause of a failure, and the fix needs the right one. */
    private static final Pattern CHECKSUM = Pattern
            .compile("(?i)\\b(?:sha-?\\d*|commit|hash|checksum|digest|integrity)\\b.*\\z");
    private static final int CHECKSUM_DISTANCE = 200;

    private final Map<String, String> found = new LinkedHashMap<>();

    /** @param known a secret that is masked in any case */
    public LikelySecrets(String known) {
        found.put("known", known);
    }

    /** The text with {@value SecretMask#STARS} in the place of what looks like a secret. */
    public String on(String text) {
        var masked = text;
        for (var pattern : CERTAIN) {
            masked = replace(pattern, masked, (_, match) -> remember(match.group("secret")));
        }
        for (var pattern : NAMED) {
            masked = replace(pattern, masked,
                    (_, match) -> !HARMLESS.matcher(match.group("secret")).matches()
                            && remember(match.group("secret")));
        }
        for (var pattern : List.of(BASE64, ALPHANUMERIC)) {
            masked = replace(pattern, masked, (whole, match) -> isRandom(match.group()) && !isChecksum(whole, match));
        }
        return masked;
    }

    /** Masks the known secret and the first values that {@link #on} has found, in all their forms. */
    public SecretMask mask() {
        return new SecretMask(found);
    }

    /** The word may also begin the match, as in sha512-…. */
    private static boolean isChecksum(String text, MatchResult match) {
        return CHECKSUM
                .matcher(text.substring(Math.max(0, match.start() - CHECKSUM_DISTANCE),
                        match.start() + "sha512-".length()))
                .find();
    }

    private static String replace(Pattern pattern, String text, BiPredicate<String, MatchResult> isSecret) {
        return pattern.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(isSecret.test(text, match)
                        ? text.substring(match.start(), match.start("secret")) + SecretMask.STARS
                                + text.substring(match.end("secret"), match.end())
                        : match.group()));
    }

    /** A short value, or a plain word such as the password postgres, would also be masked where it is no secret. Returns true. */
    private boolean remember(String value) {
        if (found.size() < MAX_REMEMBERED && value.matches("(?![a-z_.-]+$)\\S{8,200}")) {
            found.put(value, value);
        }
        return true;
    }

    /** Random text changes between digits, capitals and small letters more often than names and paths do. */
    private static boolean isRandom(String run) {
        long capitals = run.chars().filter(Character::isUpperCase).count();
        long pieces = PIECE.matcher(run).results().count();
        if (capitals == 0 || run.chars().noneMatch(Character::isLowerCase)) {
            return run.length() >= 24 && run.chars().allMatch(Character::isLetterOrDigit) && pieces * 5 > run.length();
        }
        return capitals * 5 >= run.length() && pieces * 3 > run.length()
                && (run.length() >= 32 || run.chars().anyMatch(Character::isDigit));
    }
}
