package io.claudeflow.swarm.cli.task.repository;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.workspace.input.InputFiles;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code swarm task submit} for git repositories, their pull requests and their issues. */
public final class RepositoryOptions {
    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final int MAX_PARALLELISM = 100;
    private static final int NAMED_DUPLICATES = 5;

    @Option(names = "--repo", paramLabel = "URL", description = "A git repository, whose files are the input; may be repeated. Each of several gets a task of its own, with its own budget.")
    public List<String> urls = List.of();

    @Option(names = "--repos", paramLabel = "FILE", description = "A file with up to 1,000 such addresses, one on each line. A # begins a comment.")
    public @Nullable String file;

    @Option(names = "--token-env", paramLabel = "NAME", description = "The variable with the token for the repositories, which a Secret keeps as long as the task. Default, if a token is needed: GH_TOKEN or GITHUB_TOKEN for github.com, "
            + "GH_ENTERPRISE_TOKEN for the server in GH_HOST, and GITLAB_TOKEN for the server in GITLAB_HOST, or else for gitlab.com.")
    public @Nullable String tokenVariable;

    @Option(names = "--pull-request", description = "Deliver the patch of each repository as a draft pull request. It needs a token that may write.")
    public boolean pullRequest;

    @Option(names = "--author", paramLabel = "AUTHOR", description = "The author of the commits of pull requests, as 'Name <address>', for servers that accept only known authors.")
    public @Nullable String author;

    @Option(names = "--issue-label", paramLabel = "LABEL", description = "Look for open issues with this label every two minutes, and open a pull request for each. It needs --max-cost or --tokens.")
    public @Nullable String issueLabel;

    @Option(names = "--maintainer", paramLabel = "USER", description = "With --issue-label: only the labels and comments of this user count; may be repeated. Default: everybody who may push.")
    public List<String> maintainers = List.of();

    @Option(names = "--reviews", description = "With --issue-label: the label on a pull request, or a review that requests changes on one of the swarm's, starts a further commit.")
    public boolean reviews;

    @Option(names = "--review-branch", paramLabel = "PATTERN", description = "With --reviews: branches such as 'renovate/*' that may get a commit, besides those below swarm/; may be repeated.")
    public List<String> branches = List.of();

    @Option(names = "--review-logs", description = "With --reviews: the model gets the ends of the logs of failed CI jobs. They then go to its provider.")
    public boolean logs;

    /** Whether the options name repositories. */
    public boolean given() {
        return !urls.isEmpty() || file != null;
    }

    /**
     * Throws Invalid for options that do not go together.
     *
     * @param otherInputs whether there are uploads or items
     */
    public void check(boolean copies, boolean otherInputs, boolean hasBudget, boolean waits) {
        require(given() || copies || !pullRequest && tokenVariable == null,
                "--pull-request and --token-env need --repo or --repos");
        require(!otherInputs || !given() && !pullRequest && tokenVariable == null,
                "--repo, --repos, --pull-request and --token-env go with neither --input, --each, --item nor --rows");
        require(maintainers.isEmpty() || issueLabel != null, "--maintainer needs --issue-label");
        require(author == null || pullRequest || issueLabel != null, "--author needs --pull-request or --issue-label");
        require(author == null || author.matches("[^<>\\s][^<>\\n]* <[^<>@\\s]+@[^<>@\\s]+>"),
                "--author takes a name and an address, such as 'Ada Lovelace <ada@example.com>'");
        require(!reviews || issueLabel != null, "--reviews needs --issue-label");
        require(branches.isEmpty() || reviews, "--review-branch needs --reviews");
        require(!logs || reviews, "--review-logs needs --reviews");
        if (issueLabel != null) {
            require(given(), "--issue-label needs --repo or --repos");
            require(hasBudget, "--issue-label needs --tokens or --max-cost, which limits what each issue may spend");
            require(issueLabel.matches("[^,]{1,50}") && !issueLabel.isBlank(),
                    "--issue-label takes one label, with at most 50 characters and without a comma");
            require(!waits,
                    "--issue-label does not go with --wait, because the task watches the issues until it is cancelled");
        }
    }

    /** Reads the addresses, and throws Invalid for a wrong one. */
    public RepositoryList read(CommandContext context) {
        var list = new RepositoryList();
        urls.forEach(url -> list.add(url, "--repo"));
        if (file != null) {
            list.addFile(file.equals("-") ? "standard input" : file, context.read(file, MAX_FILE_BYTES));
        }
        if (!list.duplicates().isEmpty()) {
            context.terminal()
                    .warn("these repositories are named more than once, and run once: "
                            + InputFiles.some(NAMED_DUPLICATES, list.duplicates()));
        }
        return list;
    }

    /**
     * Finds the token without storing it. Public repositories get none, unless the options name it or ask for a pull request. Throws Invalid if one is needed and missing.
     *
     * @param original the spec that is copied; a missing node if there is none
     */
    public Optional<GitToken> token(CommandContext context, RepositoryList named, JsonNode original) {
        boolean delivers = pullRequest || issueLabel != null || given() && original.has("pullRequest");
        if (!given() && !delivers && tokenVariable == null) {
            return Optional.empty();
        }
        var origins = given() ? named.origins() : originsOf(original);
        if (origins.size() > 1) {
            require(!delivers && tokenVariable == null, "a token serves one server, but the repositories are on "
                    + InputFiles.some(2, origins) + "; submit a task for each server");
            context.terminal().say("The repositories are on several servers, so they are read without a token.");
            return Optional.empty();
        }
        var origin = origins.getFirst();
        if (tokenVariable != null) {
            return Optional.of(GitToken.named(origin, tokenVariable, context.variables()));
        }
        if (!given() && RepositoryFields.hasToken(original)) {
            return Optional.empty();
        }
        var token = GitToken.usual(origin, context.variables());
        var usual = GitToken.usualVariables(origin, context.variables());
        require(token.isPresent() || !delivers, "a pull request needs a token that may write to " + origin + "; "
                + (usual.isEmpty() ? "" : "set " + usual.getFirst() + ", or ") + "name its variable with --token-env");
        return token.filter(_ -> delivers || !new AnonymousAccess(context.variables())
                .readsAll(named.urls().stream().map(RepositoryUrl::text).toList()));
    }

    private static List<String> originsOf(JsonNode original) {
        var list = new RepositoryList();
        RepositoryFields.urlsOf(original).forEach(url -> list.add(url, "--from"));
        require(!list.urls().isEmpty(), "the task of --from has no repository; name one with --repo");
        return list.origins();
    }

    /** @param secret null: there is no new token */
    public RepositoryFields fields(RepositoryList named, @Nullable String secret, @Nullable Integer parallelism) {
        return new RepositoryFields(named.urls().stream().map(RepositoryUrl::text).toList(), file != null, secret,
                pullRequest, author, parallelism,
                issueLabel == null
                        ? null
                        : new RepositoryFields.Watch(issueLabel, maintainers, reviews, branches, logs));
    }

    public static void checkParallelism(@Nullable Integer parallelism) {
        require(parallelism == null || parallelism >= 1 && parallelism <= MAX_PARALLELISM,
                "--parallelism is " + parallelism + "; for repositories it may be 1 to " + MAX_PARALLELISM);
    }

    public static StoredToken store(GitToken token, KubeApi api, KubeObject swarm, Terminal terminal) {
        var stored = token.store(api, swarm);
        terminal.say("The token from " + token.variable() + " is in the Secret " + stored.secret().name()
                + ". It is deleted with the last task that uses it.");
        return stored;
    }
}
