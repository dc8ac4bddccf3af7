package io.claudeflow.swarm.forges.adapter;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.forges.BranchRule;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.Reviews;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A repository on Gitea or Forgejo. */
final class GiteaForge extends RestForge {
    /** The answer to a request for the teams of a repository that belongs to a person. */
    private static final int NO_ORGANISATION = 405;
    private static final Set<String> MAY_PUSH = Set.of("write", "admin", "owner");

    final GiteaEdits edits;
    private volatile @Nullable List<JsonNode> teamsThatMayNotPush;

    /**
     * @param name {@code OWNER/REPOSITORY}
     * @param page the address of the repository's web page
     */
    GiteaForge(RestApi api, GitBranches branches, String name, String page, HttpTransport transport) {
        super(api.below("", "the scope read:user"), api.below("/repos/" + name, Server.Kind.GITEA.pushRight()),
                Server.Kind.GITEA.pushRight(), "the scope write:issue", name, branches);
        edits = new GiteaEdits(page, transport);
    }

    @Override
    public void checkAccess(boolean withIssues) {
        var json = repository.get("");
        require(!json.path("archived").asBoolean(), name + " is archived, so it takes no pull requests");
        require(!json.path("mirror").asBoolean(), name + " is a mirror, so it takes no pull requests");
        require(json.path("has_pull_requests").asBoolean(true),
                "pull requests are turned off in the settings of " + name);
        // Git lets every reader begin a push here, because readers may push to refs/for.
        require(json.at("/permissions/push").asBoolean(),
                "the token may not push to " + name + "; it needs " + repository.right());
        branches().checkMayPush();
        checkNotEmpty(json);
        if (json.path("empty").asBoolean()) {
            throw ForgeException.unavailable("the server has not yet recorded the first push to " + name,
                    Duration.ZERO);
        }
        if (withIssues) {
            require(json.path("has_issues").asBoolean(true) && !json.hasNonNull("external_tracker"),
                    "issues are turned off in the settings of " + name);
            issues.checkMayPost("/issues");
            var _ = ownUser();
        }
    }

    /** The API shows the rules only to administrators. */
    @Override
    public List<BranchRule> rules(String branch) {
        return branches().dryRun(branch)
                .map(reason -> reason.contains("from unverified commit")
                        ? new BranchRule(BranchRule.Subject.SIGNATURE, "a rule demands signed commits on " + branch)
                        : new BranchRule(BranchRule.Subject.PUSH,
                                "a rule forbids pushing to " + branch + " (" + reason + ")"))
                .stream()
                .toList();
    }

    @Override
    public Reviews reviews() {
        return new GiteaReviews(this);
    }

    @Override
    public Optional<PullRequest> newestPullRequest(String branch) {
        return super.newestPullRequest(branch)
                .map(pull -> pull.state() == PullRequest.State.MERGED ? withMergedTip(pull) : pull);
    }

    /** Some versions name the present tip of the branch, which may have commits that were never merged. The pull request's own ref stays where it was. */
    private PullRequest withMergedTip(PullRequest pull) {
        return new PullRequest(pull.number(), pull.url(), pull.state(), pull.base(),
                branches().resolve("refs/pull/" + pull.number() + "/head").orElse(""), pull.description());
    }

    /** The list has no filter for a branch, and begins with the newest. */
    @Override
    Optional<JsonNode> findNewest(String branch, boolean onlyOpen) {
        return repository.find("/pulls?limit=50&state=" + (onlyOpen ? "open" : "all"),
                pull -> ownBranch(pull).equals(branch));
    }

    @Override
    String openPullsPath() {
        return "/pulls?limit=50&state=open";
    }

    /** Only the label keeps the name of a branch that was deleted. */
    @Override
    String ownBranch(JsonNode pull) {
        return pull.at("/head/repo_id").equals(pull.at("/base/repo_id")) ? text(pull, "/head/label") : "";
    }

    @Override
    Reply create(Proposal proposal, String title) {
        return repository.tryWrite("POST", "/pulls", Map.of("head", proposal.branch(), "base", proposal.base(),
                "title", (proposal.draft() ? "WIP: " : "") + title, "body", proposal.description()));
    }

    @Override
    JsonNode addLabels(long pullRequest, List<String> labels) {
        return issues.write("POST", "/issues/" + pullRequest + "/labels", Map.of("labels", labels));
    }

    @Override
    PullRequest pullRequest(JsonNode json) {
        var ended = json.path("merged").asBoolean() ? PullRequest.State.MERGED : PullRequest.State.CLOSED;
        return new PullRequest(json.path("number").asLong(), text(json, "/html_url"),
                text(json, "/state").equals("open") ? PullRequest.State.OPEN : ended,
                text(json, "/base/label"), text(json, "/head/sha"), text(json, "/body"));
    }

    /** The labels of an organisation need the scope read:organization, which the token does not need otherwise. */
    @Override
    public boolean hasLabel(String label) {
        if (!spellings(issueLabels(), label).isEmpty()) {
            return true;
        }
        if (repository.read("/teams").status() == NO_ORGANISATION) {
            return false;
        }
        var owners = "/orgs/" + RestApi.encode(text(repository.get(""), "/owner/login")) + "/labels?limit=50&page=1";
        return !server.mayRead(owners) || !spellings(server.list(owners), label).isEmpty();
    }

    private List<JsonNode> issueLabels() {
        return issues.list("/labels?limit=50&page=1");
    }

    @Override
    public List<Issue> issues(String label) {
        // The filter needs the exact name, and a comma would separate two labels in it.
        var names = spellings(issueLabels(), label);
        var filter = names.size() != 1 || label.contains(",") ? "" : "&labels=" + RestApi.encode(names.getFirst());
        return labelled(issues.list("/issues?limit=50&state=open&type=issues" + filter), label, "number", "body");
    }

    @Override
    public Optional<Labeling> labeling(long issue, String label, Predicate<String> trusted) {
        // The issue is read before its timeline, so that the timeline explains every time that the issue has.
        var json = issues.get("/issues/" + issue);
        var events = timeline(issue);
        return lastLabeling(events, label)
                .map(set -> {
                    var later = events.stream()
                            .filter(event -> event.path("id").asLong() > set.path("id").asLong())
                            .toList();
                    boolean edited = edits.isEdited(json, time(set, "/created_at"), events, later,
                            event -> (event.at("/user/login").equals(json.at("/user/login")) || mayBeEditor(event))
                                    && !trusted.test(text(event, "/user/login")));
                    return new Labeling(text(set, "/id"), text(set, "/user/login"), edited);
                });
    }

    /** Whether the person behind an event may be in a team that cannot push, but can edit the texts of others. */
    boolean mayBeEditor(JsonNode event) {
        return whyEditsAreLeftOut().isPresent() && !author(event.path("user")).own();
    }

    /** Without a page, the server sends the whole timeline. */
    List<JsonNode> timeline(long issue) {
        return issues.list("/issues/" + issue + "/timeline");
    }

    /** The body of a label's event is 1 if the label was added. */
    static Optional<JsonNode> lastLabeling(List<JsonNode> timeline, String label) {
        return newest(timeline.stream()
                .filter(event -> text(event, "/type").equals("label") && text(event, "/body").equals("1")
                        && text(event, "/label/name").equalsIgnoreCase(label)));
    }

    @Override
    public boolean mayWrite(String user) {
        if (user.isEmpty()) {
            return false;
        }
        // Only an administrator of the repository may ask for another person's permission. The answer leaves out the rights of a team for single units.
        var reply = repository.read("/collaborators/" + RestApi.encode(user) + "/permission");
        var permission = reply.status() == 403 || reply.status() == 404
                ? ""
                : text(repository.json(reply), "/permission");
        if (permission.equals("owner") || permission.equals("admin")
                || permission.equals("write") && teamsThatMayNotPush().stream()
                        .noneMatch(team -> text(team, "/permission").equals("write"))) {
            return true;
        }
        // The assignees include the members of teams that may only read the code, or only write issues.
        return teamsThatMayNotPush().isEmpty()
                && repository.find("/assignees", person -> text(person, "/login").equalsIgnoreCase(user)).isPresent();
    }

    @Override
    public Optional<String> whyWritersAreUnknown() {
        return teamsThatMayNotPush().stream()
                .findFirst()
                .map(team -> "the team " + text(team, "/name")
                        + " may not push, and Gitea does not tell its members from people who may");
    }

    @Override
    public Optional<String> whyEditsAreLeftOut() {
        return teamsThatMayNotPush().stream()
                .filter(team -> Stream.of("issues", "pulls")
                        .anyMatch(unit -> MAY_PUSH.contains(text(team, "/units_map/repo." + unit))))
                .findFirst()
                .map(team -> "the team " + text(team, "/name")
                        + " may not push but can edit the comments of others, and Gitea does not say who has edited one");
    }

    /** The swarm edits its own reports, and has to read them again. They reach no model. */
    @Override
    Comment comment(JsonNode json, String userField) {
        var checked = super.comment(json, userField);
        var whole = new Comment(checked.id(), checked.user(), checked.own(), checked.bot(), text(json, "/body"));
        return whole.own() && whole.isReport() ? whole : checked;
    }

    @Override
    String body(JsonNode json) {
        var body = text(json, "/body");
        return !body.isEmpty()
                && !text(json, "/updated_at").equals(text(json, "/created_at")) && whyEditsAreLeftOut().isPresent()
                        ? "[This text is left out, because it may have been edited by somebody else.]"
                        : body;
    }

    /** The server sends all teams at once. */
    private List<JsonNode> teamsThatMayNotPush() {
        if (teamsThatMayNotPush == null) {
            var reply = repository.read("/teams");
            teamsThatMayNotPush = reply.status() == NO_ORGANISATION
                    ? List.of()
                    : repository.json(reply)
                            .valueStream()
                            .filter(team -> !MAY_PUSH.contains(text(team, "/units_map/repo.code")))
                            .toList();
        }
        return teamsThatMayNotPush;
    }

    @Override
    public List<Comment> comments(long issue) {
        return issues.list("/issues/" + issue + "/comments")
                .stream()
                .map(json -> comment(json, "user"))
                .toList();
    }

    /** The user of Actions has the id -2. Gitea marks no other programs. */
    @Override
    Author author(JsonNode user) {
        return new Author(text(user, "/login"), text(user, "/id").equals(ownUser()), user.path("id").asLong() == -2);
    }
}
