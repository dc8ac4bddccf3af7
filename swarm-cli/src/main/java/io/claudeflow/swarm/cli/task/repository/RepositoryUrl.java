package io.claudeflow.swarm.cli.repository;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The address of a repository.
 *
 * @param origin its scheme, host and port in lower case, without the scheme's default port
 * @param path without a slash at either end
 */
public record RepositoryUrl(String origin, String path) {
    private static final int MAX_LENGTH = 512;
    private static final Pattern HTTP = Pattern
            .compile(
                    "(?i)(https?://(?:[a-z0-9._-]+|\\[[0-9a-f:.]+])(?::[0-9]{1,5})?)/+([!-~&&[^?#/]][!-~&&[^?#]]*?)/*");
    private static final Pattern SSH = Pattern.compile(
            "(?:(?:git\\+)?ssh://(?:[\\w.-]+@)?|git://)([\\w.-]+)(?::[0-9]+)?/([\\w./~-]+)|[\\w.-]+@([\\w.-]+):/?([\\w./~-]+)");

    /**
     * Throws Invalid with advice. The message repeats no part of the text that may be a password.
     *
     * @param source says where the user has written it
     */
    public static RepositoryUrl of(String text, String source) {
        var http = HTTP.matcher(text);
        if (text.length() > MAX_LENGTH || !http.matches()) {
            throw new SwarmException(ErrorCode.INVALID, source + ": " + problem(text));
        }
        return new RepositoryUrl(originOf(http.group(1)), http.group(2));
    }

    private static String problem(String text) {
        if (text.length() > MAX_LENGTH) {
            return "an address may have " + MAX_LENGTH + " characters, and this one has " + text.length();
        }
        var ssh = SSH.matcher(text);
        if (ssh.matches()) {
            int host = ssh.group(1) == null ? 3 : 1;
            return "the swarm reaches repositories only over http or https, with a token instead of an SSH key; write https://"
                    + ssh.group(host) + "/" + ssh.group(host + 1);
        }
        if (text.contains("@")) {
            return "an address must not have a user or a password; put the token into a variable, and name that with --token-env";
        }
        if (text.contains("?") || text.contains("#")) {
            return "an address must not have a part that begins with ? or #";
        }
        return "'" + text.replaceAll("[\\p{Cc}\\p{Cf}]", "?")
                + "' is not the address of a repository, such as https://github.com/acme/shop; for a folder, use --input";
    }

    /** Converts a scheme with a host and an optional port to the form of {@link #origin}. */
    static String originOf(String server) {
        return server.toLowerCase(Locale.ROOT).replaceFirst("^(https://.*):443$|^(http://.*):80$", "$1$2");
    }

    /** The same for all spellings of one repository. */
    String identity() {
        return origin + "/" + path.toLowerCase(Locale.ROOT).replaceFirst("\\.git$", "");
    }

    public String text() {
        return origin + "/" + path;
    }
}
