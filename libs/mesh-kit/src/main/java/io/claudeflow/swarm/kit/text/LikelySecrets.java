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
    /** A regular expression for the tokens of well-known services. */
    public static final String KNOWN_TOKEN = "(?:gh[pousr]_|github_pat_|[sr]k_(?:live|test)_)\\w{8,}+"
            + "|(?:gl(?:pat|ptt|dt|rt|cbt|oas)-|xox[a-z]-)[\\w.-]{8,}+|(?:sk-|AIza|pypi-Ag)[\\w-]{16,}+"
            + "|(?:npm|hf)_[A-Za-z0-9]{30,}+|(?:AKIA|ASIA)[A-Z0-9]{16}|eyJ[\\w-]{8,}+\\.[\\w.-]{8,}+";

    /** Each value makes a {@link SecretMask} slower. */
    private static final int MAX_REMEMBERED = 32;
    private static final String VALUE = "\\\\?[\"']?(?<secret>(?<=\")[^\"\\n]{4,500}+(?=\")|(?<=')[^'\\n]{4,500}+(?=')|[^\\s\"']{4,}+)";
    /** Private keys, the tokens of well-known services, and passwords in addresses. */
    private static final List<Pattern> CERTAIN = List.of(
            Pattern.compile("(?s)BEGIN [A-Z ]{0,20}PRIVATE KEY(?: BLOCK)?-----"
                    + "(?<secret>(?:(?!-----).){1,10000}+(?=-----END)|(?:(?:\\s|\\\\n){1,20}+[\\w+/=]{16,}+){1,200}+)"),
            Pattern.compile("(?<![\\w-])(?<secret>" + KNOWN_TOKEN + ")"),
            Pattern.compile("://(?:[^/\\s:@]{0,200}+:|(?=[^/\\s:@]{12}))(?<secret>[^/\\s]{1,500})@"));
    /** Headers, options and settings whose names say that a secret follows. A word that further words follow is a message. */
    private static final List<Pattern> NAMED = List.of(
            Pattern.compile("(?i)(?:authorization[\"']?\\h?[:=]\\h?[\"']?(?:(?:bearer|basic|token) )?+(?![a-z]++ [a-z])"
                    + "|\\bbearer (?![a-z]++\\b))(?<secret>[^\\s\"']{4,}+)"),
            Pattern.compile(
                    "(?<!\\S)(?:--?[\\w-]{0,30}(?:password|(?:store|key)pass|token|secret|api-?key) (?![a-z]++ [a-z]|-)"
                            + "|(?:-u|--user) [\"']?[^\\s:]{1,100}+:(?!\\d++\\s)|(?:login|mysql\\w{0,5}|sshpass)\\b.{0,200}? -p ?+"
                            + "|redis-cli\\b.{0,200}? -a |-pass\\w{0,3} pass:|login \\S{1,100}+ password (?![a-z]++ [a-z])"
                            + "|(?:PASSWORD|IDENTIFIED BY) (?=')|set \\S{0,200}(?:_key|[Tt]oken|password) "
                            + "|echo (?=\\S{4,500}+ \\| .{0,200}--password-stdin))" + VALUE),
            Pattern.compile("(?i)\\bcookie: (?<secret>[\\w.-]{1,100}+=[^\"'\\n]{4,}+)"),
            // An element of XML, and a variable as Kubernetes lists it.
            Pattern.compile("(?i)(?:password|passphrase|token|secret|(?:api|access|private)[_-]?key)"
                    + "(?:>(?=[^<\\s]{4,500}+</)|\"?,?\\s{0,40}+(?<!\\w)\"?value\"?: ?\"?)(?<secret>[^\\s\"<]{4,}+)"),
            Pattern.compile("(?i)(?:(?<!unexpected )token|secrets?|passw(?:or)?d|passphrase|[_.-](?:pass|pwd|auth|dsn)"
                    + "|;pwd|\"auth(?=\")|(?-i:[a-z]Pass)|[?&]key(?==)"
                    + "|credentials?|cookie|(?:api|access|account|encryption|master|private|secret|signing)[_-]?key|(?-i:_KEY)|(?:signature|[?&]sig)(?==))"
                    + "(?-i:_[A-Z0-9_]{1,30})?\\\\?[\"']?(?:=(?![=>\\h])|\\h{0,20}+(?:=>|:=|[=:](?![=:]))\\h{0,20}+(?![a-z]++ [a-z]))"
                    + VALUE));
    /** What stands in the place of a secret: a common word, a mask, the name of a variable, source code, a version, or a place in a file. */
    private static final Pattern HARMLESS = Pattern.compile(
            "(?i:true|false|none|null|undefined|unset|missing|required|invalid|expired|read|write|str(?:ing)?|\\[masked]"
                    + "|failed|passed|number|bool(?:ean)?|bytes)\\W?|[\\^~]?\\d{1,4}[.:]\\d[\\d.:]{0,9}s?"
                    + "|[a-z_]+\\.[a-z_.]*(?:token|secret|password|key)\\W?|[a-z_]*(?:token|secret|password|key)[,)]"
                    + "|\\*+|\\$\\{.*|\\$[A-Z_]+|[A-Z]+_[A-Z_]+\\W?|[A-Za-z_.]+[(\\[](?:.*[)\\]]\\W?)?");
    /** The path of a task of Gradle, such as :credentials:test, is no setting. */
    private static final Pattern TASK_PATH = Pattern.compile("(?<!\\S):[\\w:.-]+:\\z");
    private static final Pattern BASE64 = Pattern.compile("(?<secret>[\\w+/-]{20,}+={0,2})");
    private static final Pattern ALPHANUMERIC = Pattern.compile("(?<secret>[A-Za-z0-9]{20,}+)");
    private static final Pattern PIECE = Pattern.compile("[A-Z]?[a-z]+|[A-Z]+|\\d+");
    /** A wrong checksum is a common cause of a failure, and the fix needs the right one. */
    private static final Pattern CHECKSUM = Pattern
            .compile("(?i)(?<![a-z])(?:sha-?\\d*|md5|h1|hash|checksum|digest|integrity)(?![a-z])"
                    + "(?:.*\\n\\h*(?:got|actual|but|computed|found|received)\\b)?.*\\z");
    /** The id of a commit, as in a pinned dependency or a message of git. Many keys have the same form. */
    private static final Pattern COMMIT = Pattern.compile(
            "(?i)(?:(?<![a-z])(?:commit|rev|revision|ref|reference|bad object)(?![a-z]).*|/[\\w.-]+[@#])\\p{XDigit}{7}\\z");
    private static final int CONTEXT_CHARS = 200;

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
                    (whole, match) -> !HARMLESS.matcher(match.group("secret")).matches()
                            && !endsWith(whole, match.start("secret"), TASK_PATH)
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
        int end = match.start() + "sha512-".length();
        return endsWith(text, end, CHECKSUM) || match.group().matches("[0-9a-f]{40}") && endsWith(text, end, COMMIT);
    }

    private static boolean endsWith(String text, int end, Pattern context) {
        return context.matcher(text).region(Math.max(0, end - CONTEXT_CHARS), end).find();
    }

    private static String replace(Pattern pattern, String text, BiPredicate<String, MatchResult> isSecret) {
        return pattern.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(isSecret.test(text, match)
                        ? text.substring(match.start(), match.start("secret")) + SecretMask.STARS
                                + text.substring(match.end("secret"), match.end())
                        : match.group()));
    }

    /** A short value, or a name such as the password postgres, would also be masked where it is no secret. Returns true. */
    private boolean remember(String value) {
        if (found.size() < MAX_REMEMBERED && value.matches("(?![A-Za-z_.-]+[,;:)]?$)\\S{8,200}")) {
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
