package io.claudeflow.swarm.workspace.secret;

import java.util.Locale;
import java.util.regex.Pattern;

/** Tells words that are a secret from words that only speak of one. Names are in lower case, and their words are joined by underscores. */
final class Wording {
    /** The name says what the password opens, so it is no name of a label. */
    private static final Pattern OF_SERVICE = Pattern.compile(
            "(.*_)?(db|database|datasource|postgres|mysql|redis|smtp|mail|ldap|root|admin|(key|trust)?store|key|wifi|ansible|become|jwt|session|client)"
                    + "_(password|passwd|passphrase|pass|pwd|secret)");
    private static final Pattern OF_PASSWORD = Pattern.compile("password|passwd|secret|(.*_)?passphrase");
    private static final Pattern PHRASE = Pattern.compile("[\\p{L}\\d][^\\s${<(]*+(?: [^\\s${<(|]++){1,24}+");
    private static final Pattern OF_MESSAGE = Pattern.compile(
            "(?i)\\b(passw\\w*|passe|passphrase|your|enter|please|required|optional|invalid|must|should|characters|string|str)\\b");
    private static final Pattern TRANSLATION = Pattern.compile(
            "(?s)(.*/)?(" + String.join("|", Locale.getISOLanguages()) + ")([_-][A-Z][A-Za-z]{1,3})?\\.json");
    private static final Pattern LABEL = Pattern
            .compile("\\p{Lu}\\p{Ll}++([ -]\\p{L}++){0,24}+[.:?]?|[\\p{L} ]* \\p{L}+");
    private static final Pattern NAME_OF_SECRET = Pattern
            .compile("([a-z]++-){1,6}(tls|certs?|certificate|credentials|creds)(-secret)?");

    private Wording() {}

    /** Whether a value with spaces is a password. A label usually begins with a capital letter and has no digit. */
    static boolean isPassphrase(String name, String value) {
        return PHRASE.matcher(value).matches() && !OF_MESSAGE.matcher(value).find()
                && (OF_SERVICE.matcher(name).matches() || OF_PASSWORD.matcher(name).matches()
                        && (name.endsWith("passphrase") || value.matches("[a-z].*|.*\\d.*")));
    }

    /** Whether the value is a text of a file such as {@code de.json}. Its other values still count, because {@code sa.json} may have an account. */
    static boolean isLabel(String path, String value) {
        return TRANSLATION.matcher(path).matches() && LABEL.matcher(value).matches();
    }

    /** Whether the setting refers to a Secret of Kubernetes or Docker, as {@code secret: my-tls-cert} does. */
    static boolean namesSecret(String name, String value) {
        return name.endsWith("secret") && NAME_OF_SECRET.matcher(value).matches();
    }
}
