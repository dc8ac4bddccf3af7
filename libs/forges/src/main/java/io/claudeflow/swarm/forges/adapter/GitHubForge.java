package io.claudeflow.swarm.forges.adapter;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.forges.BranchRule;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.Reviews;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A repository on github.com or on GitHub Enterprise Server. */
final class GitHubForge extends RestForge {
    /** Its parameter is {@code issue} or {@code pullRequest}. */
    private static final String LAST_EDIT = "query($owner: String!, $name: String!, $number: Int!) {"
            + " repository(owner: $owner, name: $name) { item: %s(number: $number) { lastEditedAt } } }";

    /** @param name {@code OWNER/REPOSITORY} */
    GitHubForge(RestApi api, GitBranches branches, String name) {
        super(api.below("", "a user, or an installation of a GitHub App"),
                api.below("/repos/" + name, "access to this repository (classic: the scope repo)"),
                "the permission Pull requests: write (classic: the scope repo)",
                "the permission Issues: write (classic: the scope repo)", name, branches);
    }

    @Override
    public void checkAccess(boolean withIssues) {
        var reply = repository.read("");
        if (reply.status() == 404) {
            throw withResourceOwner(repository.client().refusal(reply, repository.right()));
        }
        var json = repository.json(reply);
        require(!json.path("archived").asBoolean(), name + " is archived, so it takes no pull requests");
        require(json.path("has_pull_requests").asBoolean(true),
                "pull requests are turned off in the settings of " + name);
        require(!withIssues || json.path("has_issues").asBoolean(true),
                "issues are turned off in the settings of " + name);
        try {
            branches().checkMayPush();
        } catch (ForgeException e) {
            throw withResourceOwner(e);
        }
        checkNotEmpty(json);
        // A classic token that may push has all other rights. The rights of a fine-grained one can only be tried.
        if (reply.header("x-oauth-scopes").orElse("").isBlank()) {
            pulls.checkMayPost("/pulls");
            if (withIssues) {
                issues.checkMayPost("/issues");
            }
        }
        if (withIssues) {
            var _ = ownUser();
        }
    }

    /** No permission lets a fine-grained token into a repository whose owner is not the token's resource owner. */
    private ForgeException withResourceOwner(ForgeException failure) {
        var owner = name.replaceFirst("/.*", "");
        if (failure.retryAfter().isPresent() || !server.client().tokenBeginsWith("github_pat_")) {
            return failure;
        }
        var json = server.getIfPresent("/users/" + owner).orElse(null);
        if (json == null || author(json).own()) {
            return failure;
        }
        return ForgeException.refused(text(json, "/type").equals("User")
                ? name + " belongs to another person, and a fine-grained token does not work for a collaborator; use a classic token with the scope repo, or a token of "
                        + owner
                : failure.getMessage() + ". A fine-grained token also needs " + owner
                        + " as its resource owner, and may need its approval."
                        + " An outside collaborator cannot choose that, and needs a classic token with the scope repo");
    }

    @Override
    public List<BranchRule> rules(String branch) {
        return new GitHubRules(this, repository, branch).rules();
    }

    @Override
    public Reviews reviews() {
        return new GitHubReviews(this);
    }

    @Override
    Optional<JsonNode> findNewest(String branch, boolean onlyOpen) {
        // The owner in the address is out of date if the repository was transferred.
        var head = RestApi.encode(text(repository.get(""), "/owner/login") + ":" + branch);
        return pulls.find(
                "/pulls?per_page=100&sort=created&direction=desc&state=" + (onlyOpen ? "open" : "all") + "&head="
                        + head,
                pull -> ownBranch(pull).equals(branch));
    }

    @Override
    String openPullsPath() {
        return "/pulls?per_page=100&state=open";
    }

    @Override
    String ownBranch(JsonNode pull) {
        return pull.at("/head/repo/id").equals(pull.at("/base/repo/id")) ? text(pull, "/head/ref") : "";
    }

    @Override
    public Opened open(Proposal proposal) {
        var opened = super.open(proposal);
        var ofMerge = new GitHubRules(this, repository, proposal.base()).whyUnsignedCommitsAreNotMerged()
                .map(rule -> rule + ", and the swarm does not sign its commits; sign them before you merge");
        return new Opened(opened.pullRequest(), Stream.concat(opened.warnings().stream(), ofMerge.stream()).toList());
    }

    @Override
    Reply create(Proposal proposal, String title) {
        var reply = create(proposal, title, proposal.draft());
        boolean hasNoDrafts = proposal.draft() && reply.status() == 422
                && reply.explanation().toLowerCase(Locale.ROOT).contains("draft pull requests are not supported");
        return hasNoDrafts ? create(proposal, title, false) : reply;
    }

    private Reply create(Proposal proposal, String title, boolean draft) {
        return pulls.tryWrite("POST", "/pulls",
                Map.of("head", proposal.branch(), "base", proposal.base(), "title", title, "body",
                        proposal.description(), "draft", draft));
    }

    @Override
    JsonNode addLabels(long pullRequest, List<String> labels) {
        return pulls.write("POST", "/issues/" + pullRequest + "/labels", Map.of("labels", labels));
    }

    @Override
    PullRequest pullRequest(JsonNode json) {
        var ended = json.hasNonNull("merged_at") ? PullRequest.State.MERGED : PullRequest.State.CLOSED;
        return new PullRequest(json.path("number").asLong(), text(json, "/html_url"),
                text(json, "/state").equals("open") ? PullRequest.State.OPEN : ended,
                text(json, "/base/ref"), text(json, "/head/sha"), text(json, "/body"));
    }

    @Override
    public boolean hasLabel(String label) {
        return !spellings(issues.list("/labels?per_page=100"), label).isEmpty();
    }

    @Override
    public List<Issue> issues(String label) {
        // A comma would separate two labels in the filter.
        var filter = label.contains(",") ? "" : "&labels=" + RestApi.encode(label);
        return labelled(issues.list("/issues?per_page=100&state=open&sort=created&direction=asc" + filter), label,
                "number", "body");
    }

    @Override
    public Optional<Labeling> labeling(long issue, String label, Predicate<String> trusted) {
        var events = events(issues, issue);
        return lastLabeling(events, label).map(set -> new Labeling(text(set, "/id"), text(set, "/actor/login"),
                isEdited(issues, "issue", issue, events, time(set, "/created_at"))));
    }

    static List<JsonNode> events(RestApi api, long number) {
        return api.list("/issues/" + number + "/events?per_page=100");
    }

    static Optional<JsonNode> lastLabeling(List<JsonNode> events, String label) {
        return newest(events.stream()
                .filter(event -> text(event, "/event").equals("labeled")
                        && text(event, "/label/name").equalsIgnoreCase(label)));
    }

    /** @param kind {@code issue} or {@code pullRequest} */
    boolean isEdited(RestApi api, String kind, long number, List<JsonNode> events, Instant since) {
        if (events.stream()
                .anyMatch(event -> text(event, "/event").equals("renamed")
                        && !time(event, "/created_at").isBefore(since))) {
            return true;
        }
        var edit = query(api, LAST_EDIT.formatted(kind), Map.of("number", number)).at("/repository/item/lastEditedAt");
        return edit.isMissingNode() || !edit.isNull() && !time(edit, "").isBefore(since);
    }

    /** Sends a query of GraphQL. It gets the repository's present {@code owner} and {@code name} as further variables. */
    JsonNode query(RestApi api, String query, Map<String, ?> variables) {
        var fullName = text(repository.get(""), "/full_name").split("/", 2);
        var all = new HashMap<String, Object>(variables);
        all.putAll(Map.of("owner", fullName[0], "name", fullName[fullName.length - 1]));
        return api.query(graphQlUrl(), query, all);
    }

    private String graphQlUrl() {
        return server.root().replaceFirst("/v3$", "") + "/graphql";
    }

    @Override
    public boolean mayWrite(String user) {
        if (user.isEmpty()) {
            return false;
        }
        var reply = repository.read("/collaborators/" + RestApi.encode(user) + "/permission");
        return reply.status() != 404 && Set.of("admin", "write").contains(text(repository.json(reply), "/permission"));
    }

    @Override
    public List<Comment> comments(long issue) {
        return issues.list("/issues/" + issue + "/comments?per_page=100")
                .stream()
                .map(json -> comment(json, "user"))
                .toList();
    }

    @Override
    Author author(JsonNode user) {
        return new Author(text(user, "/login"), text(user, "/id").equals(ownUser()), text(user, "/type").equals("Bot"));
    }

    /** The token of a GitHub App has no user in the REST API. GraphQL names the app's bot, which stays the same when the token is renewed. */
    @Override
    String ownUser() {
        return server.client().account().user(() -> {
            var reply = server.read("/user");
            var id = reply.status() == 403
                    ? text(server.query(graphQlUrl(), "query { viewer { databaseId } }", Map.of()),
                            "/viewer/databaseId")
                    : text(server.json(reply), "/id");
            require(!id.isEmpty(),
                    "GitHub does not say whose token this is, so the swarm could not recognise its own comments; use another token");
            return id;
        });
    }
}
