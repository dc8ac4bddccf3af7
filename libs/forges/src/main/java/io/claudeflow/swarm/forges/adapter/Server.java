package io.claudeflow.swarm.forges.adapter;

import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.RepositoryUrl;
import java.util.Optional;

/**
 * The server of a repository.
 *
 * @param api the root of its REST API
 * @param depth the number of segments of a repository's path that belong to the server's own address
 */
record Server(Kind kind, String api, int depth) {
    /** Forgejo has the API of Gitea. */
    enum Kind {
        GITHUB,
        GITLAB,
        GITEA;

        String pushRight() {
            return switch (this) {
                case GITHUB -> "the permission Contents: write (classic: the scope repo), and a user who may push";
                case GITLAB -> "the scope api, and the role Developer";
                case GITEA -> "the scope write:repository, and a user who may push";
            };
        }
    }

    /** Asks only the repository's host, and sends no token. */
    static Server detect(RepositoryUrl repository, HttpTransport transport) {
        return hosted(repository).orElseGet(() -> ask(repository, transport));
    }

    /** The servers that are known by their names. Below ghe.com is GitHub Enterprise Cloud with data residency. */
    static Optional<Server> hosted(RepositoryUrl repository) {
        var origin = repository.origin();
        if (origin.matches("https?://(www\\.)?github\\.com|https://[a-z0-9-]+\\.ghe\\.com")
                && repository.segments().size() == 2) {
            return Optional.of(new Server(Kind.GITHUB, origin.replaceFirst(".*://(www\\.)?", "https://api."), 0));
        }
        return origin.equals("https://gitlab.com")
                ? Optional.of(new Server(Kind.GITLAB, "https://gitlab.com/api/v4", 0))
                : Optional.empty();
    }

    private static Server ask(RepositoryUrl repository, HttpTransport transport) {
        int depth = repository.segments().size() - 2;
        var root = repository.prefix(depth);
        var first = transport.getAnonymously(root + "/api/v1/version");
        if (first.json().has("version")
                || first.status() == 403 && first.json().path("message").asText().contains("signed in")) {
            return new Server(Kind.GITEA, root + "/api/v1", depth);
        }
        var meta = transport.getAnonymously(root + "/api/v3/meta");
        if (meta.header("x-github-enterprise-version").isPresent()
                || meta.json().has("verifiable_password_authentication")) {
            return new Server(Kind.GITHUB, root + "/api/v3", depth);
        }
        // With subgroups, the path does not show where GitLab's own address ends.
        for (int count = 0; count <= depth; count++) {
            var api = repository.prefix(count) + "/api/v4";
            var version = transport.getAnonymously(api + "/version").json();
            if (version.has("revision") || version.path("message").asText().equals("401 Unauthorized")) {
                return new Server(Kind.GITLAB, api, count);
            }
        }
        throw ForgeException.refused(repository
                + " is not on GitHub, GitLab, Gitea or Forgejo: its server has none of their APIs, and answers "
                + first.status() + first.header("location").map(_ -> " with a redirect").orElse("")
                + "; use the address that the repository's page shows for cloning over HTTPS");
    }
}
