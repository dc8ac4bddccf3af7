package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.adapter.RestForge.text;
import static io.claudeflow.swarm.forges.adapter.RestForge.time;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.forges.ForgeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The pull requests of a repository on Gitea or Forgejo. */
final class GiteaReviews extends RestReviews<GiteaForge> {
    private static final Map<String, Verdict> VERDICTS = Map.of("APPROVED", Verdict.APPROVE, "REQUEST_CHANGES",
            Verdict.REQUEST_CHANGES, "COMMENT", Verdict.COMMENT);

    GiteaReviews(GiteaForge forge) {
        super(forge);
    }

    /** A pull request that was pushed to {@code refs/for} has no branch, and is treated like one from a fork. */
    @Override
    Pull pull(JsonNode json) {
        var author = forge.author(json.path("user"));
        return pull(json, author.name(), author.own(), text(json, "/head/label"));
    }

    @Override
    public Conflict conflict(long number) {
        return new GiteaConflicts(forge.repository, forge.repository.get("/pulls/" + number)).find();
    }

    @Override
    public boolean isProtected(String branch) {
        return forge.repository.getIfPresent("/branches/" + RestApi.encode(branch))
                .filter(json -> json.path("protected").asBoolean())
                .isPresent();
    }

    @Override
    Optional<Event> labelEvent(long number, String label) {
        return GiteaForge.lastLabeling(forge.timeline(number), label).map(set -> labelEvent(set, "user"));
    }

    /** A review has the time of its first draft. The timeline says when it was submitted. */
    @Override
    List<Review> reviews(long number) {
        var byId = new HashMap<Long, JsonNode>();
        submitted(number).forEach(review -> byId.put(review.path("id").asLong(), review));
        var timeline = forge.timeline(number);
        var dismissals = timeline.stream()
                .filter(event -> text(event, "/type").equals("dismiss_review"))
                .map(event -> event.path("review_id").asLong())
                .toList();
        var reviews = new ArrayList<Review>();
        for (var event : timeline) {
            long id = event.path("review_id").asLong();
            var review = text(event, "/type").equals("review") ? byId.remove(id) : null;
            if (review != null) {
                var verdict = VERDICTS.getOrDefault(text(review, "/state"), Verdict.COMMENT);
                // A further verdict of the same person also marks a review as dismissed, but without an event, and does not take its words back.
                boolean withdrawn = verdict == Verdict.REQUEST_CHANGES && review.path("dismissed").asBoolean()
                        && (dismissals.contains(id) || byId.values()
                                .stream()
                                .noneMatch(later -> later.at("/user/id").equals(review.at("/user/id"))
                                        && !text(later, "/state").equals("COMMENT")));
                // An edit of the review's text changes only the event.
                reviews.add(new Review(id, forge.author(review.path("user")), withdrawn ? Verdict.WITHDRAWN : verdict,
                        forge.body(event), time(event, "/created_at")));
            }
        }
        return reviews;
    }

    /** The list also has requests for a review, and drafts. */
    private Stream<JsonNode> submitted(long number) {
        return forge.repository.list("/pulls/" + number + "/reviews?limit=50&page=1")
                .stream()
                .filter(review -> VERDICTS.containsKey(text(review, "/state")));
    }

    /** A thread consists of the comments of one review on one line, including the replies. Only its first comment says whether it is resolved. */
    @Override
    List<Remark> threads(long number) {
        var threads = new LinkedHashMap<List<String>, List<JsonNode>>();
        var reviews = submitted(number).toList();
        var commits = new HashMap<String, String>();
        reviews.forEach(review -> commits.put(text(review, "/id"), text(review, "/commit_id")));
        reviews.stream()
                .filter(review -> review.path("comments_count").asInt(1) > 0)
                .flatMap(review -> forge.repository
                        .list("/pulls/" + number + "/reviews/" + review.path("id").asLong() + "/comments")
                        .stream())
                .sorted(Comparator.comparingLong(comment -> comment.path("id").asLong()))
                .forEach(comment -> threads.computeIfAbsent(place(comment), _ -> new ArrayList<>()).add(comment));
        return threads.values()
                .stream()
                .filter(thread -> !thread.getFirst().hasNonNull("resolver"))
                .flatMap(thread -> {
                    var first = thread.getFirst();
                    var spans = spans(first, commits.getOrDefault(text(first, "/pull_request_review_id"), ""));
                    return thread.stream().map(comment -> remark(comment, spans));
                })
                .toList();
    }

    private static List<String> place(JsonNode comment) {
        return Stream.of("/pull_request_review_id", "/path", "/position", "/original_position")
                .map(field -> text(comment, field))
                .toList();
    }

    private Remark remark(JsonNode comment, List<Span> spans) {
        var author = forge.author(comment.path("user"));
        return new Remark(author.name(), author.bot(), text(comment, "/path"), spans, forge.body(comment));
    }

    /**
     * A line on the left side is in {@code original_position}.
     *
     * @param commit that of the review. The comment's own is the one that last changed the line, where it may have had another number
     */
    private static List<Span> spans(JsonNode comment, String commit) {
        boolean base = comment.path("position").asInt() == 0;
        var hunk = DiffRow.of(text(comment, "/diff_hunk"));
        var row = DiffRow.at(hunk, base, comment.path(base ? "original_position" : "position").asInt());
        return row.spanTo(row, base, text(comment, "/path"), base ? "" : commit, hunk).stream().toList();
    }

    @Override
    MovedLines.Content file(String commit, String path) {
        return rawFile(forge.repository, "/raw/" + encodePath(path) + "?ref=" + commit);
    }

    @Override
    public Checks failedChecks(Pull pull) {
        return new GiteaChecks(forge.repository, pull).failed();
    }

    @Override
    public Diff diff(long number, int maxBytes) {
        return forge.repository.download("/pulls/" + number + ".diff", maxBytes)
                .orElseThrow(() -> ForgeException.refused("the repository has no pull request " + number))
                .diff();
    }

    /** The caller decides whether it trusts the author, and the person who has asked at that time, so neither is suspected of hiding an edit. */
    @Override
    public boolean isEditedSince(long number, Instant since) {
        var issue = forge.issues.get("/issues/" + number);
        var timeline = forge.timeline(number);
        var later = timeline.stream().filter(event -> !time(event, "/created_at").isBefore(since)).toList();
        var trusted = Stream
                .concat(Stream.of(issue), later.stream().filter(event -> time(event, "/created_at").equals(since)))
                .map(json -> text(json, "/user/login"))
                .toList();
        return forge.edits.isEdited(issue, since, timeline, later,
                event -> forge.mayBeEditor(event) && !trusted.contains(text(event, "/user/login")));
    }

    @Override
    public void removeLabel(long number, String label) {
        forge.issues.list("/issues/" + number + "/labels")
                .stream()
                .filter(present -> text(present, "/name").equalsIgnoreCase(label))
                .forEach(
                        present -> forge.issues.delete("/issues/" + number + "/labels/" + present.path("id").asLong()));
    }
}
