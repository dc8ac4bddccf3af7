package io.claudeflow.swarm.workspace.secret;

import io.claudeflow.swarm.kit.text.LikelySecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A setting whose value is a secret.
 *
 * @param text the setting as its file has it, from the name to the end of the value
 */
public record Setting(String value, String text) {
    private static final int MAX_NAME_LENGTH = 100;
    private static final String NAME = "(?<![\\w.-])(?<!\\$\\{)([\\w.-]{1," + MAX_NAME_LENGTH + "}+)";
    /** Outside a file with credentials, the name of each secret has one of these parts. */
    private static final List<String> HINTS = List.of("pass", "pw", "secret", "token", "auth", "key");
    /** The name of an assignment, of a variable as Kubernetes and NuGet list it, of an element of XML, and of a constant of PHP. */
    private static final Pattern NAMED = Pattern.compile(NAME
            + "(?:[\"']?]?\\h*+(?:=>|:=|[=:](?!=|//))|[\"']?,?\\s++\"?value\"?\\h*+[=:]|>(?=[^<\\s]{1,500}+</)|(?<=define\\(\\h?[\"']\\w{1,100})[\"'],)\\h*+");
    private static final Pattern NAMED_IN_NETRC = Pattern.compile("\\b(password)\\s++");
    private static final Pattern QUOTED = Pattern.compile("\"((?:[^\"\\\\]++|\\\\.){0,200}+)\"|'([^']*+)'");
    private static final Pattern REST_OF_LINE = Pattern.compile("(?m)(.*?)(?:\\h+#.*|\\h*)$");
    private static final Pattern WORD = Pattern.compile("([^\\s;&,\"'<}]*+)");
    private static final Pattern LINE_START = Pattern.compile("(?m)^\\uFEFF?\\h*(?:export |- )?\\z");
    private static final int MAX_INDENT = 80;

    /** Private keys, passwords in addresses, and the tokens of well-known services, which need no name to be recognised. */
    private static final List<Pattern> UNNAMED = List.of(
            Pattern.compile("PRIVATE KEY(?: BLOCK)?-----(?:\\s|\\\\n)++([^\"']{1,20000}?)(?:\\s|\\\\n)*+-----END"),
            Pattern.compile("://[^/\\s:@\"']{0,200}+:([^/\\s\"']{1,500})@"),
            Pattern.compile("://([^/\\s:@\"']{20,500}+)@"),
            Pattern.compile("(?<![\\w-])(" + LikelySecrets.KNOWN_TOKEN + ")"));
    private static final Pattern PGPASS = Pattern.compile("(?m)^(?:[^:#\\n]*+:){4}(.+)$");
    private static final Pattern HTPASSWD = Pattern.compile("(?m)^[^:#\\n]++:(.+)$");
    private static final Pattern ONLY_WORD = Pattern.compile("\\A\\s*+(?!\\w+://)([^\\s=]{8,4096}+={0,2})\\s*+\\z");

    /** These patterns match names in lower case whose words are joined by underscores. */
    private static final Pattern SECRET_NAME = Pattern.compile(
            "(?!.*(existing|pull|page|next|public|publishable)_).*(passw(or)?d|passphrase|secret|token|(^|_)(pass|pwd|pw|auth|authorization)"
                    + "|(api|access|account|app|client|encryption|license|master|private|secret|signing)_?key(_base|_data|_id)?)(_?\\d+)?");
    private static final Pattern SECRET_NAME_OF_CREDENTIALS = Pattern.compile(
            "(?!.*(public|publishable)_|.*_(ur[il]|path|file|dir|name|id|host|ttl|type|mode|header|length|prefix|algorithm|expir[a-z]*|in|seconds|minutes|days)$)"
                    + "(.*_)?([a-z]*(password|secret|token)|passwd|key|salt|credentials?|pin)(_.*)?|.*webhook.*");
    private static final Pattern PASSWORD_NAME = Pattern.compile(".*(pass|pwd).*");
    private static final Pattern WORD_BORDER = Pattern.compile("[.-]|(?<=[a-z])(?=[A-Z])");
    /** A run of letters and digits that no person has chosen. */
    private static final Pattern RANDOM = Pattern
            .compile("(?<![A-Za-z0-9])(?=[A-Za-z]*+\\d++[A-Za-z]++\\d)[A-Za-z0-9]{20,}+");
    /** A usual default, a placeholder, a reference to a value that is elsewhere, a file name, a path, a version, or the beginning of a structure. */
    private static final Pattern HARMLESS = Pattern.compile(
            "(?s)(?i:postgres|mysql|redis|root|admin|guest|user|pass|password|secret|token|example|change[_-]?me|read|write|inherit|string|required|optional"
                    + "|(en|dis)abled|basic|bearer|x+|your[_ -].*)|\\*+|\\$[{(].*|\\$[A-Z_][A-Z_\\d]*|[#%]?\\{.*|%.*[%)]s?|<.*>|\\[.*|@.*@|![a-zA-Z]+ .*|[*&][a-z_-]+"
                    + "|[a-z_/-]+\\.[a-z]{2,4}|(~|\\.{1,2})?/[a-z\\d_./-]*|[\\^~<>=v]*\\d+(\\.[\\dx*]+)+|https?://[a-z\\d.:-]+(/[a-z/._-]*)?|[\\w.]+[(\\[].*[)\\]]");

    /** Returns the secrets in the text of a file. */
    static List<Setting> in(String path, SearchedFile kind, String text) {
        var found = new ArrayList<Setting>();
        var actualKind = kind == SearchedFile.SETTINGS && text.contains("\nkind: Secret\n") ? SearchedFile.CREDENTIALS : kind;
        var names = (path.endsWith("netrc") ? NAMED_IN_NETRC : NAMED).matcher(text);
        if (actualKind == SearchedFile.CREDENTIALS) {
            names.results().forEach(name -> addNamed(found, actualKind, text, name));
        } else {
            namesWithHints(text).filter(start -> names.region(start, text.length()).useTransparentBounds(true).lookingAt())
                    .forEach(_ -> addNamed(found, actualKind, text, names));
        }
        var unnamed = new ArrayList<>(UNNAMED);
        if (kind == SearchedFile.CREDENTIALS) {
            unnamed.add(path.endsWith("pgpass") ? PGPASS : path.endsWith("htpasswd") ? HTPASSWD : ONLY_WORD);
        }
        unnamed.stream()
                .flatMap(pattern -> pattern.matcher(text).results())
                .forEach(match -> found.add(new Setting(match.group(1).replace("\\n", "\n"), match.group())));
        found.removeIf(setting -> Secrets.isCommon(setting.value) || HARMLESS.matcher(setting.value).matches());
        return found;
    }

    /** Returns where the names that may be those of secrets begin. Trying the pattern at every word would take ten times as long. */
    private static IntStream namesWithHints(String text) {
        var letters = text.toCharArray();
        for (int at = 0; at < letters.length; at++) {
            letters[at] = Character.toLowerCase(letters[at]);
        }
        var lower = new String(letters);
        return HINTS.stream()
                .flatMapToInt(hint -> IntStream.iterate(lower.indexOf(hint), at -> at >= 0, at -> lower.indexOf(hint, at + 1)))
                .map(at -> startOfName(lower, at))
                .distinct();
    }

    private static int startOfName(String text, int inside) {
        int start = inside;
        while (start > Math.max(0, inside - MAX_NAME_LENGTH)
                && (Character.isLetterOrDigit(text.charAt(start - 1)) || "_.-".indexOf(text.charAt(start - 1)) >= 0)) {
            start--;
        }
        return start;
    }

    private static void addNamed(List<Setting> found, SearchedFile kind, String text, MatchResult named) {
        var name = WORD_BORDER.matcher(named.group(1)).replaceAll("_").toLowerCase(Locale.ROOT);
        boolean amongCredentials = kind == SearchedFile.CREDENTIALS;
        boolean hasSecretName = SECRET_NAME.matcher(name).matches()
                || (amongCredentials || named.group(1).matches("[A-Z\\d_]+_KEY"))
                        && SECRET_NAME_OF_CREDENTIALS.matcher(name).matches();
        if (!hasSecretName && !amongCredentials) {
            return;
        }
        var match = QUOTED.matcher(text).region(named.end(), text.length());
        if (!match.lookingAt()) {
            boolean beginsLine = LINE_START.matcher(text)
                    .region(Math.max(0, named.start() - MAX_INDENT), named.start())
                    .find();
            match = (beginsLine ? REST_OF_LINE : WORD).matcher(text).region(named.end(), text.length());
            // In code, a value without quotes is an expression. A shell script has no spaces around its equals sign.
            if (!match.lookingAt() || kind == SearchedFile.CODE && !(beginsLine && named.group().matches("[A-Z\\d_]+="))) {
                return;
            }
        }
        var value = (match.group(1) != null ? match.group(1) : match.group(2)).replaceFirst("^(Bearer|Basic) ", "");
        boolean isSecret = amongCredentials
                ? hasSecretName || RANDOM.matcher(value).find()
                : value.matches(kind == SearchedFile.SETTINGS && PASSWORD_NAME.matcher(name).matches() ? "[!-~]+" : "[!-~]{8,}");
        // The lines of a key are found apart from the markers around them.
        if (isSecret && !value.contains("-----BEGIN")) {
            found.add(new Setting(value, text.substring(named.start(), match.end()).strip()));
        }
    }
}
