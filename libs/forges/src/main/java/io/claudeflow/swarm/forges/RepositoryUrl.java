package io.claudeflow.swarm.operator.mesh.adapter.forge;

import io.claudeflow.swarm.operator.mesh.forge.ForgeException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The address of a repository.
 *
 * @param segments of its path, at least two, without {@code .git}
 */
record RepositoryUrl(String origin, List<String> segments) {
    private static final Pattern FORM = Pattern.compile("(?i)(https?://[^/@?#]+)/([\\w.~+/-]+?)(?:\\.git)?/*");

    static RepositoryUrl parse(String url) {
        var parts = FORM.matcher(url);
        if (parts.matches()) {
            var segments = List.of(parts.group(2).split("/", -1));
            try {
                var server = new URI(parts.group(1));
                if (server.getHost() != null && server.getPort() <= 65_535 && segments.size() >= 2
                        && segments.stream().noneMatch(segment -> segment.matches("\\.{0,2}"))) {
                    return new RepositoryUrl(originOf(server), segments);
                }
            } catch (URISyntaxException e) {
                // It is reported below.
            }
        }
        // An address with a user or a query may contain a token.
        throw ForgeException.refused((url.contains("@") || url.contains("?") ? "the address" : url)
                + " is not of the form https://HOST/OWNER/REPOSITORY; credentials belong in the Secret");
    }

    /** The scheme, the host, and the port unless it is the default. */
    static String originOf(URI uri) {
        var origin = (uri.getScheme() + "://" + uri.getHost()).toLowerCase(Locale.ROOT);
        int defaultPort = origin.startsWith("https:") ? 443 : 80;
        return uri.getPort() < 0 || uri.getPort() == defaultPort ? origin : origin + ":" + uri.getPort();
    }

    /** The address with only the first segments. */
    String prefix(int count) {
        return origin + segments.stream().limit(count).map(segment -> "/" + segment).collect(Collectors.joining());
    }

    @Override
    public String toString() {
        return prefix(segments.size());
    }
}
