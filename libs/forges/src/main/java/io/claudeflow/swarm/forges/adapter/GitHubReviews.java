package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.adapter.RestForge.text;
import static io.claudeflow.swarm.forges.adapter.RestForge.time;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.forges.ForgeException;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The pull requests of a repository on GitHub. */
final class GitHubReviews extends RestReviews<GitHubForge> {
    private static final Map<String, Verdict> VERDICTS = Map.of("APPROVED", Verdict.APPROVE, "CHANGES_REQUESTED",
            Verdict.REQUEST_CHANGES, "COMMENTED", Verdict.COMMENT, "DISMISSED", Verdict.WITHDRAWN);
    /** Only GraphQL says whether a thread is resolved. The REST API has the comments, and links each reply to the first one of its thread. */
    private static final String THREADS = """
            query($owner: String!, $name: String!, $number: Int!, $after: String) {
              repository(owner: $owner, name: $name) { pullRequest(number: $number) {
                reviewThreads(first: 100, after: $after) {
                  nodes { isResolved comments(first: 1) { nodes { fullDatabaseId } } }
                  pageInfo { hasNextPage endCursor }
                }
              } }
            }""";
    private static final int MAX_THREAD_PAGES = 100;

    GitHubReviews(GitHubForge forge) {
        super(forge);
    }

    @Override
    Pull pull(JsonNode json) {
        var author = forge.author(json.path("user"));
        return pull(json, author.name(), author.own(), text(json, "/head/ref"));
    }

    @Override
    public Conflict conflict(long number) {
        var mergeable = forge.pulls.get("/pulls/" + number).path("mergeable");
        if (!mergeable.isBoolean()) {
            return Conflict.NOT_YET_KNOWN;
        }
        return mergeable.asBoolean() ? Conflict.NO : Conflict.YES;
    }

    @Override
    public boolean isProtected(String branch) {
        return new GitHubRules(forge, forge.repository, branch).isProtected();
    }

    @Override
    Optional<Event> labelEvent(long number, String label) {
        return GitHubForge.lastLabeling(GitHubForge.events(forge.pulls, number), label)
                .map(set -> labelEvent(set, "actor"));
    }

    @Override
    List<Review> reviews(long number) {
        var submitted = allReviews(number).filter(review -> VERDICTS.containsKey(text(review, "/state"))).toList();
        var approvals = submitted.stream().anyMatch(review -> text(review, "/state").equals("DISMISSED"))
                ? dismissedApprovals(number)
                : List.<Long>of();
        return submitted.stream()
                .map(review -> new Review(review.path("id").asLong(), forge.author(review.path("user")),
                        approvals.contains(review.path("id").asLong())
                                ? Verdict.APPROVE
                                : VERDICTS.getOrDefault(text(review, "/state"), Verdict.COMMENT),
                        text(review, "/body"), time(review, "/submitted_at")))
                .sorted(Comparator.comparing(Review::time))
                .toList();
    }

    /** A dismissed review loses its verdict, which only the event still has. */
    private List<Long> dismissedApprovals(long number) {
        return GitHubForge.events(forge.pulls, number)
                .stream()
                .filter(event -> text(event, "/dismissed_review/state").equalsIgnoreCase("approved"))
                .map(event -> event.at("/dismissed_review/review_id").asLong())
                .toList();
    }

    private Stream<JsonNode> allReviews(long number) {
        return forge.pulls.list("/pulls/" + number + "/reviews?per_page=100").stream();
    }

    @Override
    List<Remark> threads(long number) {
        var comments = forge.pulls.list("/pulls/" + number + "/comments?per_page=100");
        if (comments.isEmpty()) {
            return List.of();
        }
        var resolved = resolvedThreads(number);
        var drafts = allReviews(number).filter(review -> text(review, "/state").equals("PENDING"))
                .map(review -> text(review, "/id"))
                .toList();
        return comments.stream()
                .filter(comment -> !resolved.contains(thread(comment))
                        && !drafts.contains(text(comment, "/pull_request_review_id")))
                .sorted(Comparator.comparingLong(GitHubReviews::thread)
                        .thenComparingLong(comment -> comment.path("id").asLong()))
                .map(this::remark)
                .toList();
    }

    private static long thread(JsonNode comment) {
        return comment.path(comment.hasNonNull("in_reply_to_id") ? "in_reply_to_id" : "id").asLong();
    }

    /** The ids of their first comments. */
    private Set<Long> resolvedThreads(long number) {
        var resolved = new HashSet<Long>();
        Map<String, ?> variables = Map.of("number", number);
        for (int page = 0; page < MAX_THREAD_PAGES; page++) {
            var threads = forge.query(forge.pulls, THREADS, variables).at("/repository/pullRequest/reviewThreads");
            threads.path("nodes")
                    .valueStream()
                    .filter(thread -> thread.path("isResolved").asBoolean())
                    .forEach(thread -> resolved.add(thread.at("/comments/nodes/0/fullDatabaseId").asLong()));
            if (!threads.at("/pageInfo/hasNextPage").asBoolean()) {
                return resolved;
            }
            variables = Map.of("number", number, "after", text(threads, "/pageInfo/endCursor"));
        }
        throw ForgeException.refused("the pull request " + number + " has too many threads to be read");
    }

    private Remark remark(JsonNode comment) {
        var author = forge.author(comment.path("user"));
        return new Remark(author.name(), author.bot(), text(comment, "/path"),
                text(comment, "/subject_type").equals("file") ? List.of() : spans(comment), text(comment, "/body"));
    }

    /** The hunk is that of the reviewed commit, and ends with the last line of the comment. */
    private static List<Span> spans(JsonNode comment) {
        var hunk = DiffRow.of(text(comment, "/diff_hunk"));
        boolean endsInBase = text(comment, "/side").equals("LEFT");
        boolean isRange = comment.hasNonNull("original_start_line");
        boolean beginsInBase = isRange && comment.hasNonNull("start_side")
                ? text(comment, "/start_side").equals("LEFT")
                : endsInBase;
        var end = DiffRow.at(hunk, endsInBase, comment.path("original_line").asInt());
        var start = isRange ? DiffRow.at(hunk, beginsInBase, comment.path("original_start_line").asInt()) : end;
        return Stream.of(beginsInBase, endsInBase)
                .distinct()
                .flatMap(base -> start
                        .spanTo(end, base, text(comment, "/path"), base ? "" : text(comment, "/original_commit_id"),
                                hunk)
                        .stream())
                .toList();
    }

    /** A file of more than 1 MB comes without its content. */
    @Override
    MovedLines.Content file(String commit, String path) {
        return forge.repository.getIfPresent("/contents/" + encodePath(path) + "?ref=" + commit)
                .map(json -> text(json, "/encoding").equals("base64")
                        ? new MovedLines.Content(
                                new String(Base64.getMimeDecoder().decode(text(json, "/content")), UTF_8), false)
                        : MovedLines.Content.UNKNOWN)
                .orElse(MovedLines.Content.MISSING);
    }

    @Override
    public Checks failedChecks(Pull pull) {
        return new GitHubChecks(forge.repository, pull.tip()).failed();
    }

    /** GitHub refuses to send a large diff as a whole, but lists its files. */
    @Override
    public Diff diff(long number, int maxBytes) {
        return join(forge.pulls, "/pulls/" + number + "/files?per_page=100", maxBytes, file -> {
            var path = text(file, "/filename");
            var status = text(file, "/status");
            return new FileDiff(file.path("previous_filename").asText(path), path, status.equals("added"),
                    status.equals("removed"), text(file, "/patch"),
                    !file.hasNonNull("patch") && file.path("changes").asInt() > 0);
        });
    }

    @Override
    public boolean isEditedSince(long number, Instant since) {
        return forge.isEdited(forge.pulls, "pullRequest", number, GitHubForge.events(forge.pulls, number), since);
    }

    @Override
    public void removeLabel(long number, String label) {
        RestForge.labelNames(forge.pulls.get("/pulls/" + number).path("labels"))
                .stream()
                .filter(label::equalsIgnoreCase)
                .forEach(present -> forge.pulls.delete("/issues/" + number + "/labels/" + RestApi.encode(present)));
    }
}
