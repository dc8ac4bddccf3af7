package io.claudeflow.swarm.workspace.secret;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Tells the settings that may be secrets from the others. Pure. */
public final class Secrets {
    private static final Pattern NAME = Pattern
            .compile(
                    "(?i)token|secret|passw|_pass\\b|^pass$|pwd|credential|auth(?!or)|key|salt|dsn|webhook|cookie|username|_ident");
    /** The password of an address if it has a slash. A port or a variable after the colon begins a path instead, which may have an at sign too. */
    static final String PASSWORD_WITH_SLASH = "(?!\\d{2,5}[/;?#]|[$<{%#:])[^/\\s\"'@,\\]]{0,200}+/[^\\s\"'@,]{0,300}+(?!@v\\d|@sha256)";
    /** A user, a query or an unusual path in a URL, a setting with such a name, or a long run of letters and digits. */
    private static final Pattern VALUE = Pattern.compile(
            "://[^/\\s]*@|://[^/\\s,]*/[^\\s,]*([A-Z]|[\\w-]{20})|://\\S*\\?|(?i:(token|secret|passw|auth|key)\\w*\\s*[=:])|(?<![A-Za-z0-9])(?=[A-Za-z]*+\\d)(?=\\d*+[A-Za-z])[A-Za-z0-9]{16,}");
    private static final Pattern URL_PASSWORD = Pattern
            .compile("://[^/\\s:@]*:([^/\\s]+|" + PASSWORD_WITH_SLASH + ")@");
    /** A line of a .env, an .npmrc, or a flat file of YAML, TOML or JSON. A value in quotes may have several lines. */
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?m)^\\uFEFF?[ \\t]*(?:export +|//\\S*:)?\"?([\\w.-]+)\"?[ \\t]*[=:][ \\t]*(?:\"([^\"]*)\"|'([^']*)'|(.*?)(?:[ \\t]+#.*)?[ \\t]*$)");
    /** Masking such a value would make all output unreadable, and would hide nothing. */
    private static final Pattern COMMON = Pattern
            .compile("(?is).{0,3}|true|false|none|null|test(ing)?|dev(elopment)?|production|local(host)?|debug|info");

    private Secrets() {}

    public static boolean appearIn(String text) {
        return VALUE.matcher(text).find() || URL_PASSWORD.matcher(text).find();
    }

    public static boolean mayBeSecret(String name, String value) {
        return NAME.matcher(name).find() || appearIn(value);
    }

    static boolean isCommon(String value) {
        return COMMON.matcher(value.strip()).matches();
    }

    /** Adds a value to those that are masked, and the password of a URL apart from it. */
    public static void add(Map<String, String> secrets, String name, String value) {
        if (!isCommon(value)) {
            secrets.put(secrets.getOrDefault(name, value).equals(value) ? name : name + " " + secrets.size(), value);
            URL_PASSWORD.matcher(value).results().forEach(found -> add(secrets, name + "'s password", found.group(1)));
        }
    }

    /** The settings of a file such as .env, by name. */
    public static Map<String, String> assignments(String text) {
        var settings = new LinkedHashMap<String, String>();
        ASSIGNMENT.matcher(text).results().forEach(found -> {
            var value = found.group(2) != null
                    ? found.group(2)
                    : found.group(3) != null ? found.group(3) : found.group(4);
            var name = found.group(1);
            settings.put(settings.containsKey(name) ? name + " " + settings.size() : name, value);
        });
        return settings;
    }
}
