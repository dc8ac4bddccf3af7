package io.claudeflow.swarm.forges.adapter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.forges.BranchRule;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.Reviews;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A project on GitLab. */
final class GitLabForge extends RestForge {
    private static final int DEVELOPER = 30;
    private static final String RIGHT = Server.Kind.GITLAB.pushRight();
    /** The notes with which GitLab records an edit. They are in English for every user, and newer ones begin with a tag of HTML. */
    private static final Pattern EDIT_NOTE = Pattern
            .compile("changed (the )?(description|title)|marked the (task|checklist item)");

    /** @param name the path of the project, with all its groups */
    GitLabForge(RestApi api, GitBranches branches, String name) {
        super(api.below("", RIGHT), api.below("/projects/" + RestApi.encode(name), RIGHT), RIGHT, RIGHT, name,
                branches);
    }

    @Override
    String pullPath(long number) {
        return "/merge_requests/" + number;
    }

    @Override
    public void checkAccess(boolean withIssues) {
        var json = repository.get("");
        require(!json.path("archived").asBoolean(), name + " is archived, so it takes no merge requests");
        require(!text(json, "/merge_requests_access_level").equals("disabled"),
                "merge requests are turned off in the settings of " + name);
        require(!withIssues || !text(json, "/issues_access_level").equals("disabled"),
                "issues are turned off in the settings of " + name);
        branches().checkMayPush();
        checkNotEmpty(json);
        // A token with the scopes read_api and write_repository gets this far.
        repository.checkMayPost("/merge_requests");
    }

    @Override
    public List<BranchRule> rules(String branch) {
        return rulesOf(branch).rules();
    }

    GitLabRules rulesOf(String branch) {
        return new GitLabRules(server, repository, name, branch);
    }

    @Override
    public Reviews reviews() {
        return new GitLabReviews(this);
    }

    /** A note, such as that of a review, moves the time only if that is more than a minute old. */
    @Override
    Duration timeResolution() {
        return super.timeResolution().plusMinutes(1);
    }

    @Override
    Optional<JsonNode> findNewest(String branch, boolean onlyOpen) {
        return repository.find(
                "/merge_requests?per_page=100&order_by=created_at&sort=desc&state=" + (onlyOpen ? "opened" : "all")
                        + "&source_branch=" + RestApi.encode(branch),
                request -> ownBranch(request).equals(branch));
    }

    @Override
    String openPullsPath() {
        return "/merge_requests?per_page=100&state=opened";
    }

    @Override
    String ownBranch(JsonNode request) {
        return request.path("source_project_id").equals(request.path("target_project_id"))
                ? text(request, "/source_branch")
                : "";
    }

    @Override
    Reply create(Proposal proposal, String title) {
        return repository.tryWrite("POST", "/merge_requests",
                Map.of("source_branch", proposal.branch(), "target_branch", proposal.base(),
                        "title", (proposal.draft() ? "Draft: " : "") + title, "description", proposal.description(),
                        "labels", joined(proposal.labels())));
    }

    /** GitLab would make two labels of one with a comma. */
    private static String joined(List<String> labels) {
        return labels.stream().filter(label -> !label.contains(",")).collect(Collectors.joining(","));
    }

    @Override
    JsonNode created(Reply reply) {
        if (reply.status() == 400 && reply.json().at("/message/source_branch/0").asText().equals("does not exist")) {
            throw ForgeException.unavailable("GitLab does not yet know the branch that was just pushed", Duration.ZERO);
        }
        return repository.json(reply);
    }

    @Override
    JsonNode addLabels(long pullRequest, List<String> labels) {
        return joined(labels).isEmpty()
                ? MissingNode.getInstance()
                : repository.write("PUT", pullPath(pullRequest), Map.of("add_labels", joined(labels)))
                        .path("labels");
    }

    @Override
    PullRequest pullRequest(JsonNode json) {
        var state = switch (text(json, "/state")) {
            case "merged" -> PullRequest.State.MERGED;
            case "closed" -> PullRequest.State.CLOSED;
            default -> PullRequest.State.OPEN;
        };
        return new PullRequest(json.path("iid").asLong(), text(json, "/web_url"), state, text(json, "/target_branch"),
                text(json, "/sha"),
                text(json, "/description"));
    }

    @Override
    public void describe(long pullRequest, String description) {
        var _ = repository.write("PUT", pullPath(pullRequest), Map.of("description", description));
    }

    @Override
    public void close(long pullRequest, String description) {
        var _ = repository.write("PUT", pullPath(pullRequest),
                Map.of("description", description, "state_event", "close"));
    }

    @Override
    public boolean hasLabel(String label) {
        return !spellings(label).isEmpty();
    }

    /** The list includes the labels of the project's groups. */
    private List<String> spellings(String label) {
        return spellings(repository.list("/labels?per_page=100&search=" + RestApi.encode(label)), label);
    }

    @Override
    public List<Issue> issues(String label) {
        // The filter needs the exact name, and these words have a meaning of their own in it.
        var found = spellings(label).stream()
                .map(exact -> exact.matches("(?i)none|any|no label") ? "" : "&labels=" + RestApi.encode(exact))
                .flatMap(filter -> repository
                        .list("/issues?per_page=100&state=opened&order_by=created_at&sort=asc" + filter)
                        .stream());
        return labelled(found.toList(), label, "iid", "description");
    }

    @Override
    public Optional<Labeling> labeling(long issue, String label, Predicate<String> trusted) {
        var item = "/issues/" + issue;
        return lastLabeling(item, label).map(set -> new Labeling(text(set, "/id"), text(set, "/user/username"),
                isEdited(item, time(set, "/created_at"))));
    }

    /** @param item the path of an issue or a merge request */
    Optional<JsonNode> lastLabeling(String item, String label) {
        return newest(repository.list(item + "/resource_label_events?per_page=100")
                .stream()
                .filter(event -> text(event, "/action").equals("add")
                        && text(event, "/label/name").equalsIgnoreCase(label)));
    }

    boolean isEdited(String item, Instant since) {
        return notes(item)
                .anyMatch(note -> note.path("system").asBoolean() && EDIT_NOTE.matcher(text(note, "/body")).find()
                        && !time(note, "/updated_at").isBefore(since));
    }

    @Override
    public boolean mayWrite(String user) {
        var found = user.isEmpty()
                ? MissingNode.getInstance()
                : server.get("/users?username=" + RestApi.encode(user)).path(0);
        if (!text(found, "/username").equalsIgnoreCase(user) || !found.has("id")) {
            return false;
        }
        var reply = repository.read("/members/all/" + found.path("id").asLong());
        if (reply.status() == 404) {
            return false;
        }
        var member = repository.json(reply);
        return member.path("access_level").asInt() >= DEVELOPER && text(member, "/state").equals("active")
                && !text(member, "/membership_state").equals("awaiting");
    }

    @Override
    public List<Comment> comments(long issue) {
        return notes("/issues/" + issue).filter(GitLabForge::isPublicComment)
                .map(note -> comment(note, "author"))
                .toList();
    }

    /** Internal notes are left out, because what a model reads may appear in a public merge request. */
    static boolean isPublicComment(JsonNode note) {
        return Stream.of("system", "internal", "confidential").noneMatch(flag -> note.path(flag).asBoolean());
    }

    Stream<JsonNode> notes(String item) {
        return repository.list(item + "/notes?per_page=100&order_by=created_at&sort=asc").stream();
    }

    /** Only a user's own resource says whether it is a program. */
    @Override
    Author author(JsonNode user) {
        long id = user.path("id").asLong();
        boolean bot = id > 0 && server.client()
                .account()
                .isBot(id,
                        () -> server.getIfPresent("/users/" + id)
                                .filter(json -> json.path("bot").asBoolean())
                                .isPresent());
        return new Author(text(user, "/username"), isOwn(user), bot);
    }

    boolean isOwn(JsonNode user) {
        return text(user, "/id").equals(ownUser());
    }

    @Override
    public void comment(long issue, String text) {
        var _ = repository.write("POST", "/issues/" + issue + "/notes", Map.of("body", text));
    }

    @Override
    public void editComment(long issue, long comment, String text) {
        var _ = repository.write("PUT", "/issues/" + issue + "/notes/" + comment, Map.of("body", text));
    }
}
