package io.claudeflow.swarm.workspace.secret;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells words that are a secret from words that only speak of one. Names are in lower case, and their words are joined by underscores. */
final class Wording {
    /** The name says what the password opens, so it is no name of a label. */
    private static final Pattern OF_SERVICE = Pattern.compile(
            "(.*_)?(db|database|datasource|postgres|mysql|redis|smtp|mail|ldap|root|admin|(key|trust)?store|key|wifi|ansible|become|jwt|session|client)"
                    + "_(password|passwd|passphrase|pass|pwd|secret)");
    private static final Pattern OF_PASSWORD = Pattern.compile("password|passwd|secret|(.*_)?passphrase");
    private static final Pattern PHRASE = Pattern.compile("[\\p{L}\\d][^\\s${<(]*+(?: [^\\s${<(|]++){1,24}+");
    private static final Pattern OF_MESSAGE = Pattern.compile(
            "(?i)\\b(passw\\w*|passe|passphrase|your|enter|please|required|optional|invalid|must|should|characters|string|str"
                    + "|kennwort|wachtwoord|senha|contrasena|clave|sandi|parola)\\b");
    /** A description consists largely of these words, and a passphrase does not. */
    private static final Pattern OF_PROSE = Pattern.compile(
            "(?i)the|an?|of|to|for|from|in|on|by|with|as|is|be|or|if|not|that|this|same|see|ask|use[ds]?|set");
    private static final Pattern SCHEME = Pattern.compile(
            "(?i:oauth2?|oidc|openid|saml2?|basic|bearer|digest|jwt|api_?key|http)(?:[A-Z][a-z]++|[_-][a-z]++){0,4}+");
    private static final Pattern NAME_OF_ENTRY = Pattern
            .compile("(?:[a-z]++[_-]){1,4}(?:password|token|user(?:name)?|(?<=(?:api|access)[_-])key)");
    private static final Pattern TRANSLATION = Pattern.compile(
            "(?s)(.*/)?(" + String.join("|", Locale.getISOLanguages()) + ")([_-][A-Z][A-Za-z]{1,3})?\\.json");
    private static final Pattern LABEL = Pattern
            .compile("\\p{Lu}\\p{Ll}++([ -]\\p{L}++){0,24}+[.:?]?|[\\p{L} ]* \\p{L}+");
    private static final Pattern NAME_OF_SECRET = Pattern
            .compile("([a-z]++-){1,6}(tls|certs?|certificate|credentials|creds)(-secret)?");

    private Wording() {}

    /** Whether a value with spaces is a password. A label usually has the word for a password in it, or letters of another alphabet. */
    static boolean isPassphrase(String name, String value) {
        return PHRASE.matcher(value).matches() && !OF_MESSAGE.matcher(value).find()
                && (OF_SERVICE.matcher(name).matches() || OF_PASSWORD.matcher(name).matches()
                        && (name.endsWith("passphrase") || value.matches("[a-z].*|.*\\d.*")
                                || name.startsWith("passw") && value.matches("[ -~]+")));
    }

    /** Whether the value is a text of a file such as {@code de.json}. Its other values still count, because {@code sa.json} may have an account. */
    static boolean isLabel(String path, String value) {
        return TRANSLATION.matcher(path).matches() && LABEL.matcher(value).matches();
    }

    /** Whether the setting refers to a Secret of Kubernetes or Docker, as {@code secret: my-tls-cert} does. */
    static boolean namesSecret(String name, String value) {
        return name.endsWith("secret") && NAME_OF_SECRET.matcher(value).matches();
    }

    /**
     * Whether the value describes a secret, names a way of authentication, or names an entry of a Secret as a Helm chart does.
     *
     * @param written the name as its file has it
     */
    static boolean onlyRefers(String written, String value) {
        return isProse(value) || written.matches("(?i)(.*[._-])?auth(orization)?") && SCHEME.matcher(value).matches()
                || written.matches("(.*S|s)ecret\\w*Key") && NAME_OF_ENTRY.matcher(value).matches();
    }

    private static boolean isProse(String value) {
        var words = value.split(" ", -1);
        long common = Stream.of(words).filter(OF_PROSE.asMatchPredicate()).count();
        return common >= 2 && 2 * common >= words.length && value.matches("[\\p{L} ,.']+");
    }
}
