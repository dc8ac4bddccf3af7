package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.adapter.RestForge.text;
import static io.claudeflow.swarm.forges.adapter.RestForge.time;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.JobLog;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.adapter.RestForge.Author;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the reviews of all kinds of servers have in common: which of them still count, and how the diffs of files are joined. */
abstract sealed class RestReviews<F extends RestForge> implements Reviews
        permits GitHubReviews, GitLabReviews, GiteaReviews {
    /** The lines of a larger file are not looked up. */
    static final int MAX_FILE_BYTES = 1 << 20;

    /** What a reviewer has decided. */
    enum Verdict {
        APPROVE,
        REQUEST_CHANGES,
        /** A request for changes that was dismissed or taken back. It takes its author's earlier requests with it. */
        WITHDRAWN,
        COMMENT
    }

    /** A review that has been submitted. An approval that was dismissed stays one, because it has settled its author's earlier reviews. */
    record Review(long id, Author author, Verdict verdict, String text, Instant time) {}

    /**
     * The change of one file.
     *
     * @param hunks empty if the server has left them out, or if there are none
     * @param omitted whether the server has left out changed lines
     */
    record FileDiff(String oldPath, String newPath, boolean added, boolean removed, String hunks, boolean omitted) {
        String text() {
            var header = "diff --git a/" + oldPath + " b/" + newPath + "\n";
            if (hunks.isEmpty()) {
                return header;
            }
            return header + "--- " + (added ? "/dev/null" : "a/" + oldPath) + "\n+++ "
                    + (removed ? "/dev/null" : "b/" + newPath) + "\n" + hunks + (hunks.endsWith("\n") ? "" : "\n");
        }
    }

    final F forge;

    RestReviews(F forge) {
        this.forge = forge;
    }

    abstract Pull pull(JsonNode json);

    /** Oldest first. */
    abstract List<Review> reviews(long number);

    /** The last time that the label was set. */
    abstract Optional<Event> labelEvent(long number, String label);

    /** The comments of the threads that are not resolved. */
    abstract List<Remark> threads(long number);

    abstract MovedLines.Content file(String commit, String path);

    @Override
    public List<Event> events(long number, String label) {
        var reviews = reviews(number);
        var requests = reviews.stream()
                .filter(review -> review.verdict() == Verdict.REQUEST_CHANGES
                        && laterVerdicts(reviews, review).allMatch(Verdict.COMMENT::equals))
                .map(review -> event("r" + review.id(), Event.Kind.CHANGES_REQUESTED, review.author(), review.time()));
        return Stream.concat(labelEvent(number, label).stream(), requests)
                .sorted(Comparator.comparing(Event::time))
                .toList();
    }

    @Override
    public List<Remark> unresolved(long number) {
        var reviews = reviews(number);
        var texts = reviews.stream()
                .filter(review -> !review.text().isBlank() && stands(reviews, review))
                .map(review -> new Remark(review.author().name(), review.author().bot(), "", List.of(), review.text()));
        return Stream.concat(texts, threads(number).stream()).toList();
    }

    private static boolean stands(List<Review> reviews, Review review) {
        var later = laterVerdicts(reviews, review).toList();
        return !later.contains(Verdict.APPROVE) && switch (review.verdict()) {
            case APPROVE, WITHDRAWN -> false;
            case REQUEST_CHANGES -> !later.contains(Verdict.WITHDRAWN);
            case COMMENT -> true;
        };
    }

    @Override
    public Map<Span, Excerpt> excerpts(Pull pull, Collection<Span> spans) {
        var excerpts = new HashMap<Span, Excerpt>();
        var lines = new MovedLines(this::fileIfReadable, pull.tip());
        spans.stream()
                .sorted(Comparator.comparing(Span::path))
                .forEach(span -> excerpts.computeIfAbsent(span, lines::find));
        return excerpts;
    }

    /** A comment is of use without its lines too. */
    private MovedLines.Content fileIfReadable(String commit, String path) {
        try {
            return file(commit, path);
        } catch (ForgeException e) {
            if (e.retryAfter().isPresent()) {
                throw e;
            }
            return MovedLines.Content.UNKNOWN;
        }
    }

    /** Reads a resource that is the content of a file. */
    static MovedLines.Content rawFile(RestApi api, String resource) {
        return api.download(resource, MAX_FILE_BYTES)
                .map(content -> content.isComplete()
                        ? new MovedLines.Content(new String(content.bytes(), UTF_8), false)
                        : MovedLines.Content.UNKNOWN)
                .orElse(MovedLines.Content.MISSING);
    }

    /** Keeps the slashes. */
    static String encodePath(String path) {
        return RestApi.encode(path).replace("%2F", "/");
    }

    /** On most servers, a pull request is an issue too. */
    @Override
    public List<Forge.Comment> comments(long number) {
        return forge.comments(number);
    }

    @Override
    public void comment(long number, String text) {
        forge.comment(number, text);
    }

    @Override
    public void editComment(long number, long comment, String text) {
        forge.editComment(number, comment, text);
    }

    private static Stream<Verdict> laterVerdicts(List<Review> reviews, Review review) {
        return reviews.stream()
                .skip(reviews.indexOf(review) + 1L)
                .filter(later -> later.author().equals(review.author()))
                .map(Review::verdict);
    }

    /** @param set the event in the server's JSON */
    Event labelEvent(JsonNode set, String userField) {
        return event("l" + set.path("id").asLong(), Event.Kind.LABEL, forge.author(set.path(userField)),
                time(set, "/created_at"));
    }

    private static Event event(String id, Event.Kind kind, Author author, Instant time) {
        return new Event(id, kind, author.name(), time, author.bot(), author.own());
    }

    /** @param own whether the owner of the token has opened it */
    Pull pull(JsonNode json, String author, boolean own, String branch) {
        var basics = forge.pullRequest(json);
        return new Pull(basics.number(), basics.url(), basics.state(), text(json, "/title"), basics.description(),
                author, own, time(json, "/created_at"), RestForge.labelNames(json.path("labels")), branch,
                basics.branchTip(), basics.base(), forge.ownBranch(json).isEmpty(), forge.version(json));
    }

    /** A pull request may be on two pages if the list changes meanwhile. */
    @Override
    public List<Pull> open() {
        var byNumber = new TreeMap<Long, Pull>();
        forge.pulls.list(forge.openPullsPath())
                .stream()
                .map(this::pull)
                .forEach(one -> byNumber.put(one.number(), one));
        return List.copyOf(byNumber.values());
    }

    @Override
    public Optional<Pull> find(long number) {
        return forge.pulls.getIfPresent(forge.pullPath(number)).map(this::pull);
    }

    @Override
    public JobLog log(long job, int maxBytes, Duration timeout) {
        return new LogDownload(forge.repository, "/actions/jobs/" + job + "/logs").read(maxBytes, timeout);
    }

    /** Joins the diffs in a list of files, and reads no further page once the limit is reached. */
    static Diff join(RestApi api, String path, int maxBytes, Function<JsonNode, FileDiff> reader) {
        var joined = new FirstBytes(maxBytes);
        var omitted = new ArrayList<String>();
        var _ = api.find(path, json -> {
            var file = reader.apply(json);
            joined.append(file.text());
            if (file.omitted()) {
                omitted.add(file.newPath());
            }
            return !joined.isComplete();
        });
        var diff = joined.diff();
        return new Diff(diff.text(), diff.complete() && omitted.isEmpty());
    }

    /** The newest of the items with equal names, in the order of the names. */
    static Stream<JsonNode> newestByName(List<JsonNode> items, String nameField) {
        var newest = new TreeMap<String, JsonNode>();
        items.stream()
                .sorted(Comparator.comparingLong(item -> item.path("id").asLong()))
                .forEach(item -> newest.put(item.path(nameField).asText(), item));
        return newest.values().stream();
    }
}
