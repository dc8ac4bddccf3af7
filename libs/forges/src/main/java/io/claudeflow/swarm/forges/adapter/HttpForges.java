package io.claudeflow.swarm.forges.adapter;

import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.kit.outbound.Outbound;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;

/** Opens repositories over HTTP. Any thread. It remembers the kinds of servers, the rate limit of each token, and replies that have an ETag. */
public final class HttpForges implements Forge.Factory {
    /** GitHub asks for a second between requests that change something. */
    private static final Duration GITHUB_WRITE_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_REMEMBERED = 2_000;

    private final HttpTransport transport;
    private final Path scratchFolder;
    private final Duration gitHubWriteInterval;
    private final LruCache<String, Server> servers = new LruCache<>(MAX_REMEMBERED);
    private final LruCache<String, Account> accounts = new LruCache<>(MAX_REMEMBERED);
    private final ReplyCache replies = new ReplyCache();

    /** @param scratchFolder for the packs of git; no file stays there, even if the process is killed */
    public HttpForges(Outbound outbound, Path scratchFolder) {
        this(outbound, scratchFolder, GITHUB_WRITE_INTERVAL);
    }

    HttpForges(Outbound outbound, Path scratchFolder, Duration gitHubWriteInterval) {
        this.transport = new HttpTransport(outbound);
        this.scratchFolder = scratchFolder;
        this.gitHubWriteInterval = gitHubWriteInterval;
    }

    /** Blocks while it finds out the kind of a server that it does not know yet. */
    @Override
    public Forge open(String url, Forge.Credentials credentials) {
        var repository = RepositoryUrl.parse(url);
        requireOwnerAndName(repository);
        var token = credentials.token().strip();
        if (!token.matches("[!-~]+")) {
            throw ForgeException.refused("the token for " + repository.origin()
                    + " is empty, or has characters that no token has; check its Secret");
        }
        // One host may have several servers below different paths, so the result holds only for the repositories of one owner.
        var server = servers.get(repository.prefix(repository.segments().size() - 1),
                () -> Server.detect(repository, transport));
        boolean gitHub = server.kind() == Server.Kind.GITHUB;
        var account = accounts.get(server.api() + " " + token,
                () -> new Account(gitHub ? gitHubWriteInterval : Duration.ZERO));
        var usualName = gitHub ? "x-access-token" : "oauth2";
        var client = new TokenClient(transport, account,
                credentials.username().isBlank() ? usualName : credentials.username().strip(), token);
        var api = new RestApi(client, replies, server.api(), "");
        var branches = new GitBranches(new GitRemote(client, repository, server.kind().pushRight(), scratchFolder),
                scratchFolder);
        var name = String.join("/", repository.segments().subList(server.depth(), repository.segments().size()));
        return switch (server.kind()) {
            case GITHUB -> new GitHubForge(api, branches, name);
            case GITLAB -> new GitLabForge(api, branches, name);
            case GITEA -> new GiteaForge(api, branches, name, repository.toString(), transport);
        };
    }

    /** Git takes any path. Here its segments become parts of the paths of an API, so none of them may lead elsewhere. */
    private static void requireOwnerAndName(RepositoryUrl repository) {
        try {
            var server = new URI(repository.origin());
            if (server.getHost() != null && repository.segments().size() >= 2
                    && repository.segments()
                            .stream()
                            .allMatch(segment -> segment.matches("(?!\\.\\.?$)(?:[\\w.~+-]|%20)++"))) {
                return;
            }
        } catch (URISyntaxException e) {
            // It is reported below.
        }
        throw ForgeException.refused(repository.text()
                + " is not of the form https://HOST/OWNER/REPOSITORY");
    }
}
