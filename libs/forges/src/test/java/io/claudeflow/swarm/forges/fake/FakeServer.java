package io.claudeflow.swarm.forges.fake;

import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.contract.Clone;
import io.claudeflow.swarm.forges.contract.Reviewers;
import io.claudeflow.swarm.forges.contract.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** A server in memory, which opens a {@link FakeForge} for each of its repositories. */
public final class FakeServer implements TestServer, Forge.Factory {
    private static final String TOKEN_PREFIX = "secret-of-";

    /** The names of the methods that were called, in their order. Those of {@link Reviews} are named like {@code reviews.open}. */
    public final List<String> calls = new CopyOnWriteArrayList<>();
    /** The credentials with which repositories were opened, in their order. */
    public final List<Forge.Credentials> logins = new CopyOnWriteArrayList<>();

    private final Map<String, FakeRepository> repositories = new ConcurrentHashMap<>();
    private volatile Consumer<String> interceptor = _ -> {};

    /** Runs the action before each further call of that method of {@link Forge}. It may throw or block, and it replaces the previous action. */
    public void before(String method, Runnable action) {
        interceptor = called -> {
            if (called.equals(method)) {
                action.run();
            }
        };
    }

    /** Makes the calls of that method fail without an effect, until {@link #recover}. */
    public void fail(String method, RuntimeException failure) {
        before(method, () -> {
            throw failure;
        });
    }

    public void recover() {
        interceptor = _ -> {};
    }

    void receive(String method) {
        calls.add(method);
        interceptor.accept(method);
    }

    /** Creates a repository without commits. */
    public FakeRepository add(String name) {
        var repository = new FakeRepository("https://forge.invalid/maintainer/" + name);
        repositories.put(name, repository);
        return repository;
    }

    FakeRepository repository(String name) {
        return Objects.requireNonNull(repositories.get(name), name);
    }

    private FakeRepository at(String url) {
        var identity = RepositoryUrl.parse(url).identity();
        return repositories.values()
                .stream()
                .filter(repository -> repository.url.equalsIgnoreCase(identity))
                .findFirst()
                .orElseThrow(() -> ForgeException.refused("there is no repository " + url));
    }

    @Override
    public Forge open(String url, Forge.Credentials credentials) {
        logins.add(credentials);
        var token = credentials.token();
        boolean readOnly = token.equals(readOnlyToken());
        var user = token.startsWith(TOKEN_PREFIX) ? token.substring(TOKEN_PREFIX.length()) : "";
        return new FakeForge(this, at(url), readOnly ? "swarm" : user, readOnly);
    }

    /** The folder is created as the adapters do it, and stays empty. */
    @Override
    public Forge.Factory forges(Path scratch) {
        try {
            Files.createDirectories(scratch);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return this;
    }

    @Override
    public Clone cloneOf(String url, Path folder) {
        return new FakeClone(at(url), folder);
    }

    @Override
    public String create(String repository) {
        var created = add(repository);
        created.hasHistory = false;
        return created.url;
    }

    @Override
    public String token(String user) {
        return TOKEN_PREFIX + user;
    }

    @Override
    public String readOnlyToken() {
        return "secret-for-reading";
    }

    @Override
    public void configure(String repository, String setting, boolean value) {
        repository(repository).settings.put(setting, value);
    }

    @Override
    public void closePullRequest(String repository, long number) {
        repository(repository).pullRequest(number).state = Forge.PullRequest.State.CLOSED;
    }

    @Override
    public void mergePullRequest(String repository, long number) {
        repository(repository).pullRequest(number).state = Forge.PullRequest.State.MERGED;
    }

    @Override
    public String pullRequestTitle(String repository, long number) {
        return repository(repository).pullRequest(number).title;
    }

    @Override
    public boolean isDraft(String repository, long number) {
        return repository(repository).pullRequest(number).draft;
    }

    @Override
    public long openIssue(String repository, String title) {
        return repository(repository).openIssue(title, "text").number;
    }

    @Override
    public void label(String repository, long issue) {
        var stored = repository(repository);
        if (stored.pullRequests.stream().anyMatch(pull -> pull.number == issue)) {
            stored.pullRequest(issue).label("swarm", "maintainer");
        } else {
            stored.issue(issue).label("swarm", "maintainer");
        }
    }

    @Override
    public void unlabel(String repository, long issue) {
        repository(repository).issue(issue).unlabel("swarm");
    }

    @Override
    public void closeIssue(String repository, long issue) {
        repository(repository).issue(issue).open = false;
    }

    @Override
    public void edit(String repository, long issue, String field, String value) {
        var stored = repository(repository).issue(issue);
        stored.edit(field.equals("title") ? value : stored.title, field.equals("body") ? value : stored.text);
    }

    @Override
    public void editPullRequest(String repository, long number, String description) {
        repository(repository).pullRequest(number).edit(description);
    }

    @Override
    public Reviewers reviewers() {
        return new FakeReviewers(this);
    }

    @Override
    public void stop() {
        repositories.clear();
    }
}
