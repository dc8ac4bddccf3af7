package io.claudeflow.swarm.jobs.submit;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.jobs.repository.AnonymousAccess;
import io.claudeflow.swarm.jobs.repository.GitToken;
import io.claudeflow.swarm.jobs.repository.RepositoryFields;
import io.claudeflow.swarm.jobs.repository.RepositoryList;
import io.claudeflow.swarm.jobs.repository.StoredToken;
import io.claudeflow.swarm.workspace.input.InputFiles;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link TaskRequest} for git repositories, their pull requests and their issues.
 *
 * @param file a file with further addresses
 * @param tokenVariable the name of the caller's variable that has the token
 * @param issueLabel null: the task watches no issues, and the following fields do not apply
 */
public record RepositoryRequest(List<String> urls, @Nullable String file, @Nullable String tokenVariable,
        boolean pullRequest, @Nullable String author, @Nullable String issueLabel, List<String> maintainers,
        boolean reviews, List<String> branches, boolean logs) {
    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final int MAX_PARALLELISM = 100;
    private static final int NAMED_DUPLICATES = 5;

    public RepositoryRequest {
        urls = List.copyOf(urls);
        maintainers = List.copyOf(maintainers);
        branches = List.copyOf(branches);
    }

    /** Collects the fields of a {@link RepositoryRequest}. One thread uses a builder. */
    public static final class Builder {
        public List<String> urls = List.of();
        public @Nullable String file;
        public @Nullable String tokenVariable;
        public boolean pullRequest;
        public @Nullable String author;
        public @Nullable String issueLabel;
        public List<String> maintainers = List.of();
        public boolean reviews;
        public List<String> branches = List.of();
        public boolean logs;

        public RepositoryRequest build() {
            return new RepositoryRequest(urls, file, tokenVariable, pullRequest, author, issueLabel, maintainers,
                    reviews, branches, logs);
        }
    }

    /** Whether the request names repositories. */
    boolean given() {
        return !urls.isEmpty() || file != null;
    }

    /**
     * Throws Invalid for options that do not go together.
     *
     * @param otherInputs whether there are uploads or items
     */
    void check(boolean copies, boolean otherInputs, boolean hasBudget, boolean waits) {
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
    RepositoryList read(Caller caller) {
        var list = new RepositoryList();
        urls.forEach(url -> list.add(url, "--repo"));
        if (file != null) {
            list.addFile(file.equals("-") ? "standard input" : file, caller.read(file, MAX_FILE_BYTES));
        }
        if (!list.duplicates().isEmpty()) {
            caller.listener()
                    .warn("these repositories are named more than once, and run once: "
                            + InputFiles.some(NAMED_DUPLICATES, list.duplicates()));
        }
        return list;
    }

    /**
     * Finds the token without storing it. Public repositories get none, unless the request names it or asks for a pull request. Throws Invalid if one is needed and missing.
     *
     * @param original the spec that is copied; a missing node if there is none
     */
    Optional<GitToken> token(Caller caller, RepositoryList named, JsonNode original) {
        boolean delivers = pullRequest || issueLabel != null || given() && original.has("pullRequest");
        if (!given() && !delivers && tokenVariable == null) {
            return Optional.empty();
        }
        var origins = given() ? named.origins() : originsOf(original);
        if (origins.size() > 1) {
            require(!delivers && tokenVariable == null, "a token serves one server, but the repositories are on "
                    + InputFiles.some(2, origins) + "; submit a task for each server");
            caller.listener().say("The repositories are on several servers, so they are read without a token.");
            return Optional.empty();
        }
        var origin = origins.getFirst();
        if (tokenVariable != null) {
            return Optional.of(GitToken.named(origin, tokenVariable, caller.variables()));
        }
        if (!given() && RepositoryFields.hasToken(original)) {
            return Optional.empty();
        }
        var token = GitToken.usual(origin, caller.variables());
        var usual = GitToken.usualVariables(origin, caller.variables());
        require(token.isPresent() || !delivers, "a pull request needs a token that may write to " + origin + "; "
                + (usual.isEmpty() ? "" : "set " + usual.getFirst() + ", or ") + "name its variable with --token-env");
        return token.filter(_ -> delivers || !new AnonymousAccess(caller.variables())
                .readsAll(named.urls().stream().map(RepositoryUrl::text).toList()));
    }

    private static List<String> originsOf(JsonNode original) {
        var list = new RepositoryList();
        RepositoryFields.urlsOf(original).forEach(url -> list.add(url, "--from"));
        require(!list.urls().isEmpty(), "the task of --from has no repository; name one with --repo");
        return list.origins();
    }

    /** @param secret null: there is no new token */
    RepositoryFields fields(RepositoryList named, @Nullable String secret, @Nullable Integer parallelism) {
        return new RepositoryFields(named.urls().stream().map(RepositoryUrl::text).toList(), file != null, secret,
                pullRequest, author, parallelism,
                issueLabel == null
                        ? null
                        : new RepositoryFields.Watch(issueLabel, maintainers, reviews, branches, logs));
    }

    static void checkParallelism(@Nullable Integer parallelism) {
        require(parallelism == null || parallelism >= 1 && parallelism <= MAX_PARALLELISM,
                "--parallelism is " + parallelism + "; for repositories it may be 1 to " + MAX_PARALLELISM);
    }

    static StoredToken store(GitToken token, KubeApi api, KubeObject swarm, Listener listener) {
        var stored = token.store(api, swarm);
        listener.say("The token from " + token.variable() + " is in the Secret " + stored.secret().name()
                + ". It is deleted with the last task that uses it.");
        return stored;
    }
}
