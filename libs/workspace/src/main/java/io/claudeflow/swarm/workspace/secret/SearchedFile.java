package io.claudeflow.swarm.workspace.secret;

import io.claudeflow.swarm.workspace.environment.CredentialFiles;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The kinds of files that are searched for secrets, the most likely one first. The path of a file tells its kind. */
public enum SearchedFile {
    /** A file that exists to hold credentials, such as {@code .env}. */
    CREDENTIALS,
    /** Other settings, such as {@code compose.yaml}. */
    SETTINGS,
    /** Settings in a programming language, such as {@code settings.py}. Only their string literals are values. */
    CODE;

    private static final Pattern PERSONAL = Pattern.compile(
            "(?s)(.*/)?(\\.(npmrc|pypirc|netrc|git-credentials|pgpass|aws/credentials)|id_(rsa|dsa|ecdsa|ed25519))");
    private static final String FORMATS = "ya?ml|json[c5]?|toml|ini|cfg|cnf|conf|(xc)?config|properties|xml|plist|tfvars|tfstate";
    private static final Pattern CREDENTIALS_NAME = Pattern.compile("(?i).*\\.(pem|key|p8|tfvars|secrets?|token)"
            + "|[._](htpasswd|netrc|my\\.cnf|s3cfg|boto|dockercfg|flaskenv)|env\\.(local|prod|production|staging|txt)|id_[^.]+"
            + "|\\.?vault[_-]pass(\\.txt)?|.*(credentials|accessKeys|passwords)\\.csv"
            + "|(.*[._-])?(secrets?|credentials?|creds|passwords?|token|(api)?key|rsa|ed25519|kubeconfig)(\\.txt)?"
            + "|(.*[._-])?(secrets?|credentials?|creds)([._-].*)?\\.(" + FORMATS + ")");
    private static final Pattern SETTINGS_NAME = Pattern
            .compile("(?i).*\\.(" + FORMATS
                    + "|service|http|env([._-].*)?)(\\.(bak|backup|old|orig|local))?|config|\\.\\w+rc|Dockerfile.*|hosts|inventory");
    private static final Pattern ANSIBLE_VARIABLES = Pattern.compile("(?s)(.*/)?(group|host)_vars/([^/]+/)?[^/.]+");
    private static final Pattern MAKEFILE = Pattern.compile("(?s)(.*/)?(GNU)?[Mm]akefile(\\.\\w+)?|.*\\.mk");
    private static final Pattern CODE_NAME = Pattern.compile(
            "(?i)(.*[._-])?(settings|config|secrets?|credentials?|env(ironment)?|prod(uction)?)([._-].*)?\\.(py|[cm]?[jt]s|php|rb|exs|go)|.*\\.(tf|hcl|sh)");
    /** Django, Laravel, Phoenix and Rails have a file for each environment or topic in such a folder. */
    private static final Pattern CODE_IN_FOLDER = Pattern
            .compile(
                    "(?s)(.*/)?(settings/[^/]+\\.py|config/((environments|initializers)/)?[^/]+\\.([cm]?[jt]s|php|rb|exs))");
    /** Translations have texts with names such as {@code password}, and the values of fixtures have to stay readable for work on their tests. */
    private static final Pattern WITHOUT_SETTINGS = Pattern.compile(
            "(?is)(.*/)?((fixtures?|__fixtures__|testdata|__snapshots__|locales?|i18n|l10n|lang|translations|node_modules)/.*"
                    + "|messages[^/]*|strings\\.xml|package\\.json|[^/]*[.-]lock\\.[^/]*|[^/]*\\.(spec|test)\\.[jt]s)");

    /** Returns the kind of the file, or nothing for a file that is not searched. */
    public static Optional<SearchedFile> of(String path) {
        var name = path.substring(path.lastIndexOf('/') + 1);
        if (isPersonal(path) || CredentialFiles.matches(Path.of(path)) || CREDENTIALS_NAME.matcher(name).matches()) {
            return Optional.of(CREDENTIALS);
        }
        var kind = SETTINGS_NAME.matcher(name).matches() || ANSIBLE_VARIABLES.matcher(path).matches()
                ? SETTINGS
                : CODE_NAME.matcher(name).matches() || CODE_IN_FOLDER.matcher(path).matches() || isMakefile(path)
                        ? CODE
                        : null;
        return Optional.ofNullable(kind).filter(_ -> !WITHOUT_SETTINGS.matcher(path).matches());
    }

    static boolean isMakefile(String path) {
        return MAKEFILE.matcher(path).matches();
    }

    /** Whether the file has the credentials of a person or a machine. A folder's upload has such a file only if git tracks the file. */
    public static boolean isPersonal(String path) {
        return !path.endsWith("/") && (CredentialFiles.hasVariables(Path.of(path)) || PERSONAL.matcher(path).matches());
    }
}
