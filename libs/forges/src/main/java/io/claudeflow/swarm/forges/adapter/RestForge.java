package io.claudeflow.swarm.forges.adapter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.kit.text.ShortText;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What all kinds of servers have in common: branches through git, and the steps that open a pull request. Gitea has taken many of its requests from
 * GitHub. Those are here too, and the class for GitLab overrides them.
 */
abstract sealed class RestForge implements Forge permits GitHubForge, GitLabForge, GiteaForge {
    /** GitLab and Gitea allow 255 characters, including the mark of a draft. */
    private static final int MAX_TITLE_LENGTH = 240;
    private static final Pattern SPECIAL_TITLE = Pattern.compile("(?i)/|[\\[(]?(wip|draft)\\s*([\\]):-]|$)|wip\\s");

    /** The root of the server's API. */
    final RestApi server;
    final RestApi repository;
    /** The repository again, with the right that the token needs for pull requests. */
    final RestApi pulls;
    /** The repository again, with the right that the token needs for issues. */
    final RestApi issues;
    /** The owner and the name of the repository. On GitLab, it has all groups of the project. */
    final String name;
    private final GitBranches branches;

    /**
     * A user who has written or done something.
     *
     * @param own whether it is the owner of the token
     */
    record Author(String name, boolean own, boolean bot) {}

    RestForge(RestApi server, RestApi repository, String pullsRight, String issuesRight, String name,
            GitBranches branches) {
        this.server = server;
        this.repository = repository;
        this.pulls = repository.below("", pullsRight);
        this.issues = repository.below("", issuesRight);
        this.name = name;
        this.branches = branches;
    }

    /** The path of the list of open pull requests. */
    abstract String openPullsPath();

    /** Empty for a pull request from a fork. */
    abstract String ownBranch(JsonNode pull);

    String pullPath(long number) {
        return "/pulls/" + number;
    }

    /** Pull requests from that branch of this repository, in the server's JSON. */
    abstract Optional<JsonNode> findNewest(String branch, boolean onlyOpen);

    /** Sends the request that creates the pull request, as a draft if that is wanted and possible. */
    abstract Reply create(Proposal proposal, String title);

    /** Throws if the reply of {@link #create} is an error. */
    JsonNode created(Reply reply) {
        return pulls.json(reply);
    }

    /** Returns all labels that the pull request has afterwards. */
    abstract JsonNode addLabels(long pullRequest, List<String> labels);

    abstract PullRequest pullRequest(JsonNode json);

    /** @param user in the server's JSON; it is null if the user was deleted */
    abstract Author author(JsonNode user);

    Comment comment(JsonNode json, String userField) {
        var author = author(json.path(userField));
        return new Comment(json.path("id").asLong(), author.name(), author.own(), author.bot(), body(json));
    }

    /** The text of a comment or a review. */
    String body(JsonNode json) {
        return text(json, "/body");
    }

    @Override
    public GitBranches branches() {
        return branches;
    }

    @Override
    public String defaultBranch() {
        return text(repository.get(""), "/default_branch");
    }

    @Override
    public int countOpenPullRequests(String branchPrefix) {
        var ids = new HashSet<Long>();
        var _ = pulls.find(openPullsPath(), pull -> {
            if (!ownBranch(pull).isEmpty() && ownBranch(pull).startsWith(branchPrefix)) {
                ids.add(pull.path("id").asLong());
            }
            return false;
        });
        return ids.size();
    }

    @Override
    public void describe(long pullRequest, String description) {
        var _ = pulls.write("PATCH", pullPath(pullRequest), Map.of("body", description));
    }

    @Override
    public void close(long pullRequest, String description) {
        var _ = pulls.write("PATCH", pullPath(pullRequest), Map.of("body", description, "state", "closed"));
    }

    @Override
    public void comment(long issue, String text) {
        var _ = issues.write("POST", "/issues/" + issue + "/comments", Map.of("body", text));
    }

    @Override
    public void editComment(long issue, long comment, String text) {
        var _ = issues.write("PATCH", "/issues/comments/" + comment, Map.of("body", text));
    }

    /** The id of the token's user. */
    String ownUser() {
        return server.client().account().user(() -> text(server.get("/user"), "/id"));
    }

    @Override
    public Optional<PullRequest> newestPullRequest(String branch) {
        return findNewest(branch, false).map(this::pullRequest);
    }

    @Override
    public Opened open(Proposal proposal) {
        var warnings = new ArrayList<String>();
        // Servers refuse a second pull request only if it has the same base.
        var json = findNewest(proposal.branch(), true).orElseGet(() -> createOrFind(proposal, warnings));
        var pullRequest = pullRequest(json);
        var missing = without(proposal.labels(), json.path("labels"));
        try {
            if (!missing.isEmpty()) {
                without(missing, addLabels(pullRequest.number(), missing)).forEach(label -> warnings
                        .add("The server has not taken the label '" + label + "'; check that the repository has it."));
            }
        } catch (ForgeException e) {
            warnings.add("The labels " + missing + " were not set: " + e.getMessage());
        }
        return new Opened(pullRequest, List.copyOf(warnings));
    }

    private JsonNode createOrFind(Proposal proposal, List<String> warnings) {
        var reply = create(proposal, plainTitle(proposal.title()));
        if (reply.status() == 409 || reply.status() == 422) {
            return findNewest(proposal.branch(), true).orElseGet(() -> created(reply));
        }
        var json = created(reply);
        if (proposal.draft() && !json.path("draft").asBoolean(true)) {
            warnings.add("The pull request is not a draft, because the server offers no drafts for this repository.");
        }
        return json;
    }

    /** One line that fits. It is put in quotes if a server would take its beginning for the mark of a draft or for a quick action. */
    static String plainTitle(String title) {
        var line = ShortText.of(title.replaceAll("[\\p{Cc}\\p{Z}]+", " ").strip(), MAX_TITLE_LENGTH);
        return SPECIAL_TITLE.matcher(line).lookingAt() ? '"' + line + '"' : line;
    }

    private static List<String> without(List<String> wanted, JsonNode labels) {
        var present = labelNames(labels);
        return wanted.stream().filter(label -> present.stream().noneMatch(label::equalsIgnoreCase)).distinct().toList();
    }

    static List<String> labelNames(JsonNode labels) {
        return labels.valueStream().map(label -> label.isTextual() ? label.asText() : text(label, "/name")).toList();
    }

    /** The names of those labels that differ from the wanted one at most in case. */
    static List<String> spellings(List<JsonNode> labels, String wanted) {
        return labels.stream().map(label -> text(label, "/name")).filter(wanted::equalsIgnoreCase).distinct().toList();
    }

    /** A server's own filter may ignore an unknown label altogether. An issue may be on two pages if the list changes meanwhile. */
    List<Issue> labelled(List<JsonNode> listed, String label, String numberField, String textField) {
        var found = new TreeMap<Long, Issue>();
        for (var issue : listed) {
            if (!issue.hasNonNull("pull_request")
                    && labelNames(issue.path("labels")).stream().anyMatch(label::equalsIgnoreCase)) {
                long number = issue.path(numberField).asLong();
                found.put(number, new Issue(number, text(issue, "/title"), text(issue, "/" + textField), version(issue),
                        issue.path("confidential").asBoolean()));
            }
        }
        return List.copyOf(found.values());
    }

    /** The version of an issue or a pull request. It changes once more when a further change would be sure to show in its time. */
    String version(JsonNode item) {
        boolean recent = Duration.between(time(item, "/updated_at"), Instant.now())
                .abs()
                .compareTo(timeResolution()) < 0;
        var content = Stream
                .of("/title", "/body", "/description", "/comments", "/user_notes_count", "/head/sha", "/sha")
                .map(field -> text(item, field))
                .toList();
        return text(item, "/updated_at") + " " + Objects.hash(content, labelNames(item.path("labels")))
                + (recent ? " recent" : "");
    }

    /** A second change within this interval may leave the time of an issue or a pull request as it is. Most servers record whole seconds. */
    Duration timeResolution() {
        return Duration.ofSeconds(2);
    }

    static Optional<JsonNode> newest(Stream<JsonNode> events) {
        return events.max(Comparator.comparingLong(event -> event.path("id").asLong()));
    }

    /** Empty if the value is missing or null. */
    static String text(JsonNode json, String pointer) {
        return json.at(pointer).asText("");
    }

    static Instant time(JsonNode json, String pointer) {
        try {
            return OffsetDateTime.parse(text(json, pointer)).toInstant();
        } catch (DateTimeException e) {
            throw ForgeException.refused("the server's answer has no valid time at " + pointer);
        }
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw ForgeException.refused(problem);
        }
    }

    /** For what the server need not show. A missing node if it refuses the request. */
    static JsonNode unlessRefused(Supplier<JsonNode> request) {
        try {
            return request.get();
        } catch (ForgeException e) {
            if (e.retryAfter().isPresent()) {
                throw e;
            }
            return MissingNode.getInstance();
        }
    }

    /** Git is asked, because what the API says lags behind the first push. */
    void checkNotEmpty(JsonNode json) {
        require(!branches.isEmpty(text(json, "/default_branch")),
                name + " is empty; push a first commit to it, because a pull request needs a branch to be merged into");
    }
}
