package io.claudeflow.swarm.workspace.secret;

import io.claudeflow.swarm.kit.text.LikelySecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
            + "(?:[\"']?]?\\h*+(?:=>|[:?]=|[=:](?!=|//))|[\"']?,?\\s++\"?value\"?\\h*+[=:]|\"?>(?=[^<\\s]{1,500}+</)|</key>\\s*+<string>|(?<=define\\(\\h?[\"']\\w{1,100})[\"'],)\\h*+");
    private static final Pattern NAMED_IN_NETRC = Pattern.compile("\\b(password)\\s++");
    /**
     * What may stand between a name and its value: an anchor or a tag of YAML, a type of Python, the variable whose default the value is, or the way to
     * the first element of a list or to the next line. A word without a digit in those two places is rather an option than a secret.
     */
    private static final Pattern BEFORE_VALUE = Pattern
            .compile("(?m)(?:&[\\w-]++|!!str|(?:Secret)?[Ss]tr =|process\\.env\\.\\w++ (?:\\|\\||\\?\\?))\\h++"
                    + "|[\\w.]++\\(\\s*+[\"']\\w++[\"'],\\s*+(?:default=)?|\\[\\s*+(?=[\"'][^\\s\"']*\\d)|\\R\\h++(?:- )?(?=[^\\s:=]*\\d[^\\s:]*+\\h*+$)");
    /** A value in quotes, or a block of YAML that has one word on each line. */
    private static final List<Pattern> DELIMITED = Stream
            .of("(?s)(\"{3}|'{3})\\s*+(?<value>.{0,4000}?)\\s*+\\1", "\"(?<value>(?:[^\"\\\\]++|\\\\.){0,200}+)\"",
                    "'(?<value>(?:[^']++|''){0,200}+)'", "`(?<value>[^`\\s]*+)`",
                    "(?m)[|>][+-]?\\h*+\\R(\\h++)(?<value>\\S++(?:\\R\\1\\S++){0,200}+)(?<!:)\\h*+$")
            .map(Pattern::compile)
            .toList();
    private static final Pattern REST_OF_LINE = Pattern.compile("(?m)(?<value>.*?)(?:\\h+(?:[#;]|\\w+=).*|\\h*)$");
    /** In a file of properties, a backslash at the end of a line continues the value. */
    private static final Pattern CONTINUED = Pattern.compile("(?<value>(?:.*\\\\\\R){1,200}+.*)");
    private static final Pattern CONTINUATION = Pattern.compile("\\\\\\R\\h*+");
    private static final Pattern WORD = Pattern.compile("(?<value>[^\\s;&,\"'<}]*+)");
    /** The secret is what follows a scheme of HTTP, or the default of a variable. */
    private static final Pattern WRAPPED = Pattern
            .compile("^(?:Bearer|Basic) (.*)|^\\$\\{[A-Z\\d_]++:-?+(?![?+])(.+?)}?$");
    private static final Pattern LINE_START = Pattern.compile("(?:\\A|\\n)\\uFEFF?\\h*(?:export |- )?\\z");
    private static final int MAX_INDENT = 80;
    /** Only a digit tells such a value from the next word of a sentence. */
    private static final String AFTER_SPACE = "[\"']?+(?![=:-])(?=[^\\s\"']*\\d)([^\\s\"']{6,500}+)";

    /** Private keys, passwords in addresses, the tokens of well-known services, and secrets that only a space separates from their name. */
    private static final List<Pattern> UNNAMED = List.of(
            Pattern.compile("PRIVATE KEY(?: BLOCK)?-----(?:\\s|\\\\n)++([^\"']{1,20000}?)(?:\\s|\\\\n)*+-----END"),
            Pattern.compile("://[^/\\s:@\"']{0,200}+:([^/\\s\"']{1,500}|" + Secrets.PASSWORD_WITH_SLASH + ")@"),
            Pattern.compile("://([^/\\s:@\"']{20,500}+)@"),
            Pattern.compile("(?<![\\w-])(" + LikelySecrets.KNOWN_TOKEN + ")"),
            Pattern.compile(":([^\\s:\"']{1,200})@(?:tcp|unix)\\("),
            Pattern.compile("_(?:authToken|auth|password)\"?\\h++\"([^\\s\"]{6,4000}+)\""),
            Pattern.compile("AKIA[A-Z0-9]{16},([^\\s,]++)"),
            Pattern.compile(
                    "--[a-z-]{0,30}(?:password|requirepass|token|secret|api-key)(?:[\"'],)?\\h++" + AFTER_SPACE),
            Pattern.compile(
                    "(?m)^\\h*+(?:ENV \\w*(?:PASSWORD|TOKEN|SECRET|API_KEY)|requirepass|masterauth|(?:[\\w.]*\\.)?password)\\h++"
                            + AFTER_SPACE));
    private static final Pattern PGPASS = Pattern.compile("(?m)^(?:[^:#\\n]*+:){4}(.+)$");
    private static final Pattern HTPASSWD = Pattern.compile("(?m)^[^:#\\n]++:(.+)$");
    private static final Pattern ONLY_WORD = Pattern.compile("\\A\\s*+(?!\\w+://)([^\\s=]{8,4096}+={0,2})\\s*+\\z");

    /** These patterns match names in lower case whose words are joined by underscores. */
    private static final Pattern SECRET_NAME = Pattern.compile(
            "(?!.*(existing|pull|page|next|public|publishable)_).*(passw(or)?d|passphrase|secret|token|(^|_)(pass|pwd|pw|auth|authorization)"
                    + "|api_?keys|(api|access|account|app|client|encryption|license|master|private|secret|signing"
                    + "|openai|anthropic|claude|gemini|google|azure|aws|mistral|groq|cohere|openrouter|deepseek|stripe|sendgrid|mailgun|twilio|maps"
                    + "|jwt|hmac|admin|service|subscription)_?key(_base|_data|_id)?)(_?\\d+)?");
    private static final Pattern SECRET_NAME_OF_CREDENTIALS = Pattern.compile(
            "(?!.*(public|publishable)_|.*_(ur[il]|path|file|dir|name|id|host|ttl|type|mode|header|length|prefix|algorithm|expir[a-z]*|in|seconds|minutes|days"
                    + "|limit|min|max|lifetime|timeout|issuer|audience|region)$)"
                    + "(.*_)?([a-z]*(passwor[dt]|secret|token|(?<!by|com)pass)|passwd|pwd?|pat|key|salt|credentials?|pin)(_.*)?|.*webhook.*");
    private static final Pattern PASSWORD_NAME = Pattern.compile(".*(pass|pwd).*");
    private static final Pattern WORD_BORDER = Pattern.compile("[.-]|(?<=[a-z])(?=[A-Z])");
    private static final int MIN_LENGTH = 8;
    /** A constant such as {@code CACHE_KEY} has such a value. */
    private static final Pattern NAME_OF_CODE = Pattern.compile("[a-z]++(?:[_.:-][a-z]++|[A-Z][a-z]{2,}+){0,5}+");
    /** In a manifest of Kubernetes, the field {@code key} after this text names an entry of a Secret. */
    private static final Pattern KEY_REFERENCE = Pattern.compile("KeyRef:[\\s{]++(?:name: \\S++\\s++)?\\z");
    /** A key with such a name finds or orders data, and opens nothing. */
    private static final Pattern KEY_OF_DATA = Pattern.compile(
            ".*(primary|foreign|partition|sort|range|hash|row|cache|routing|object|s3|project|label|topology|host|gpg|ssh|site|idempotency)_key");
    /** A run of letters and digits that no person has chosen. */
    private static final Pattern RANDOM = Pattern
            .compile("(?<![A-Za-z0-9])(?=[A-Za-z]*+\\d++[A-Za-z]++\\d)[A-Za-z0-9]{20,}+");
    private static final String VERSION = "[\\^~<>=!v ]*\\d+(\\.[\\dx*]+)+([.-]?(a|b|rc|alpha|beta|dev|post)[.\\d]*)?";
    /** A usual default, a placeholder, a reference to a value that is elsewhere, a file name, a path, a version, or the beginning of a structure. */
    private static final Pattern HARMLESS = Pattern.compile(
            "(?s)(?i:postgres|mysql|redis|root|admin|guest|user|pass|password|secret|token|example|change[_-]?me|read|write|inherit|string|required|optional"
                    + "|(en|dis)abled|basic|bearer|x+|your[_ -].*)|\\*+|\\$\\$?[{(].*|\\$\\$?[A-Z_][A-Z_\\d]*|\\$[A-Z_]+/.*|(\\$[a-zA-Z_]+|\\$\\d){2,9}|[#%{]\\{.*|[{\\[]([\\w.]*|.*[]}\\s\"',:].*)|%.*[%)]s?|<.*>|@.*@|![a-zA-Z]+ .*|[*&][a-z_-]+"
                    + "|([A-Z]+_)+(KEY|TOKEN|SECRET|PASSWORD)|\\$([a-z]+_)*(key|token|secret|password)|[\\w./-]+\\.(json|pem|key|p12|md|html)"
                    + "|" + VERSION + "([,| ][\\^~<>=!|, \\d.*x]*)?|dev-(main|master)"
                    + "|[a-z_/-]+\\.[a-z]{2,4}|(~|\\.{1,2})?/[a-z\\d_./-]*|https?://[a-z\\d.:-]+(/[a-z/._-]*)?");
    /** A call or an index. A file such as {@code .env} has no expressions, so there it is a password with brackets. */
    private static final Pattern EXPRESSION = Pattern.compile("(?s)[\\w.]+[(\\[].*[)\\]]");

    /** Returns the secrets in the text of a file. */
    static List<Setting> in(String path, SearchedFile kind, String text) {
        var found = new ArrayList<Setting>();
        var actualKind = kind == SearchedFile.SETTINGS && SecretSections.hasManifest(text)
                ? SearchedFile.CREDENTIALS
                : kind;
        var names = (path.endsWith("netrc") ? NAMED_IN_NETRC : NAMED).matcher(text);
        if (actualKind == SearchedFile.CREDENTIALS) {
            names.results().forEach(name -> addNamed(found, path, actualKind, text, name));
        } else {
            namesWithHints(text)
                    .filter(start -> names.region(start, text.length()).useTransparentBounds(true).lookingAt())
                    .forEach(_ -> addNamed(found, path, actualKind, text, names));
        }
        for (var name : SecretSections.names(text)) {
            valueAfter(path, SearchedFile.CREDENTIALS, text, name)
                    .ifPresent(match -> SecretSections.forms(match.group("value"))
                            .forEach(value -> found.add(of(value, text, name, match))));
        }
        var unnamed = new ArrayList<>(UNNAMED);
        if (kind == SearchedFile.CREDENTIALS) {
            unnamed.add(path.endsWith("pgpass") ? PGPASS : path.endsWith("htpasswd") ? HTPASSWD : ONLY_WORD);
            PasswordLists.in(path, text).forEach(found::add);
        }
        unnamed.stream()
                .flatMap(pattern -> pattern.matcher(text).results())
                .forEach(match -> found.add(new Setting(match.group(1).replace("\\n", "\n"), match.group())));
        found.removeIf(setting -> Secrets.isCommon(setting.value) || HARMLESS.matcher(setting.value).matches()
                || EXPRESSION.matcher(setting.value).matches() && !SearchedFile.isPersonal(path));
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
                .flatMapToInt(hint -> IntStream.iterate(lower.indexOf(hint), at -> at >= 0,
                        at -> lower.indexOf(hint, at + 1)))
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

    private static void addNamed(List<Setting> found, String path, SearchedFile kind, String text, MatchResult named) {
        var name = words(named.group(1));
        boolean amongCredentials = kind == SearchedFile.CREDENTIALS;
        boolean hasSecretName = SECRET_NAME.matcher(name).matches()
                || amongCredentials && SECRET_NAME_OF_CREDENTIALS.matcher(name).matches();
        boolean namesKey = name.matches("(.*_)?key") && SECRET_NAME_OF_CREDENTIALS.matcher(name).matches();
        if (!hasSecretName && !amongCredentials && !namesKey || name.equals("key")
                && KEY_REFERENCE.matcher(text)
                        .region(Math.max(0, named.start() - 3 * MAX_INDENT), named.start())
                        .find()) {
            return;
        }
        valueAfter(path, kind, text, named).ifPresent(match -> {
            var written = WRAPPED.matcher(match.group("value")).replaceFirst("$1$2");
            var value = CONTINUATION.matcher(written).replaceAll("");
            boolean isSecret = hasSecretName
                    ? amongCredentials || (hasFormOfSecret(kind, name, value) || Wording.isPassphrase(name, value))
                            && !Wording.isLabel(path, value) && !Wording.namesSecret(name, value)
                    : RANDOM.matcher(value).find() && (amongCredentials || value.matches("[\\w+/=-]+"))
                            || namesKey && (named.group(1).matches("[A-Z\\d_]+_KEY") || isKeyOfService(name, value))
                                    && !NAME_OF_CODE.matcher(value).matches()
                                    && hasFormOfSecret(kind, name, value);
            boolean isReference = !SearchedFile.isPersonal(path) && Wording.onlyRefers(named.group(1), value)
                    || text.charAt(match.end() - 1) != '\'' && isVariable(path, value);
            // The lines of a key are found apart from the markers around them.
            if (isSecret && !isReference && !value.contains("-----BEGIN")
                    && (amongCredentials || !words(value).equals(name))) {
                Stream.of(value, CONTINUATION.matcher(written).replaceAll("\n"))
                        .distinct()
                        .forEach(form -> found.add(of(form, text, named, match)));
            }
        });
    }

    private static boolean isKeyOfService(String name, String value) {
        return name.endsWith("_key") && !KEY_OF_DATA.matcher(name).matches()
                && value.matches("(?=.*(\\d[A-Za-z]|[A-Za-z]\\d\\d|-\\d\\d))(?=.*[A-Za-z])[\\w+=-]+");
    }

    /** Outside a shell script, a single word after a dollar sign may be a password. */
    private static boolean isVariable(String path, String value) {
        return value.matches(path.endsWith(".sh") ? "\\$\\w+" : "\\$[a-z]+(_[a-z]+){1,9}");
    }

    /** Returns what stands before the value in its line. It is empty if the file has the value in another form. */
    String beforeValue() {
        var before = text.substring(0, Math.max(0, text.lastIndexOf(value)));
        return before.substring(before.lastIndexOf('\n') + 1).stripLeading();
    }

    private static Setting of(String value, String text, MatchResult first, MatchResult last) {
        return new Setting(value, text.substring(first.start(), last.end()).strip());
    }

    /** Outside a file with credentials, words with spaces between them or in another alphabet are rather a label than a secret. */
    private static boolean hasFormOfSecret(SearchedFile kind, String name, String value) {
        boolean mayBeShort = kind == SearchedFile.SETTINGS && PASSWORD_NAME.matcher(name).matches()
                || name.endsWith("key") && SECRET_NAME.matcher(name).matches()
                        && value.matches("(?=.*\\d).*[A-Za-z].*");
        return (mayBeShort || value.length() >= MIN_LENGTH)
                && value.matches("[!-~]++(\\s*\\n\\s*+[!-~]++){0,200}+|(?=.*\\d)\\S++");
    }

    private static String words(String name) {
        return WORD_BORDER.matcher(name).replaceAll("_").toLowerCase(Locale.ROOT);
    }

    /** Returns a match with the group {@code value}. */
    private static Optional<Matcher> valueAfter(String path, SearchedFile kind, String text, MatchResult named) {
        var continued = path.endsWith(".properties")
                ? matchAt(CONTINUED, text, named.end())
                : Optional.<Matcher>empty();
        if (continued.isPresent()) {
            return continued;
        }
        int start = matchAt(BEFORE_VALUE, text, named.end()).map(Matcher::end).orElse(named.end());
        return DELIMITED.stream().flatMap(form -> matchAt(form, text, start).stream()).findFirst().or(() -> {
            boolean beginsLine = LINE_START.matcher(text)
                    .region(Math.max(0, named.start() - MAX_INDENT), named.start())
                    .find();
            // In code, a value without quotes is an expression. A shell script has no spaces around its equals sign, but a Makefile may.
            var assignment = SearchedFile.isMakefile(path) ? "[A-Z\\d_]+\\h*[:?]?=\\h*" : "[A-Z\\d_]+=";
            return kind == SearchedFile.CODE
                    && !(beginsLine && named.group().matches(assignment) && start == named.end())
                            ? Optional.empty()
                            : matchAt(beginsLine && kind != SearchedFile.CODE ? REST_OF_LINE : WORD, text, start);
        });
    }

    private static Optional<Matcher> matchAt(Pattern pattern, String text, int start) {
        return Optional.of(pattern.matcher(text).region(start, text.length())).filter(Matcher::lookingAt);
    }
}
