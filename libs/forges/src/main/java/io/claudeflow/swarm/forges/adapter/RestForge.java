package io.claudeflow.swarm.forges.adapter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What all kinds of servers have in common: branches through git, and the steps that open a pull request. */
abstract sealed class RestForge implements Forge permits GitHubForge, GitLabForge, GiteaForge {
    /** GitLab and Gitea allow 255 characters, including the mark of a draft. */
    private static final int MAX_TITLE_LENGTH = 240;
    private static final Pattern SPECIAL_TITLE = Pattern.compile("(?i)/|[\\[(]?(wip|draft)\\s*([\\]):-]|$)|wip\\s");

    private final GitBranches branches;

    /**
     * A user who has written or done something.
     *
     * @param own whether it is the owner of the token
     */
    record Author(String name, boolean own, boolean bot) {}

    RestForge(GitBranches branches) {
        this.branches = branches;
    }

    /** Pull requests from that branch of this repository, in the server's JSON. */
    abstract Optional<JsonNode> findNewest(String branch, boolean onlyOpen);

    /** Sends the request that creates the pull request, as a draft if that is wanted and possible. */
    abstract Reply create(Proposal proposal, String title);

    /** Throws if the reply of {@link #create} is an error. */
    abstract JsonNode created(Reply reply);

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
        var line = title.replaceAll("[\\p{Cc}\\p{Z}]+", " ").strip();
        if (line.codePointCount(0, line.length()) > MAX_TITLE_LENGTH) {
            line = line.substring(0, line.offsetByCodePoints(0, MAX_TITLE_LENGTH)) + "…";
        }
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
    List<Issue> labelled(List<JsonNode> issues, String label, String numberField, String textField) {
        var found = new TreeMap<Long, Issue>();
        for (var issue : issues) {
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

    /** The number of items in all pages that match. */
    static int count(RestApi api, String path, Predicate<JsonNode> wanted) {
        var ids = new HashSet<Long>();
        var _ = api.find(path, item -> {
            if (wanted.test(item)) {
                ids.add(item.path("id").asLong());
            }
            return false;
        });
        return ids.size();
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
    void checkNotEmpty(String name, JsonNode repository) {
        require(!branches.isEmpty(text(repository, "/default_branch")),
                name + " is empty; push a first commit to it, because a pull request needs a branch to be merged into");
    }

    void checkMayPush() {
        branches.checkMayPush();
    }
}
