package io.claudeflow.swarm.forges.fake;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.JobLog;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.contract.Clone;
import io.claudeflow.swarm.forges.fake.FakeRepository.Review;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The pull requests of a {@link FakeRepository}, as the owner of one token sees them. */
record FakeReviews(FakeForge forge, FakeRepository repository) implements Reviews {
    @Override
    public List<Pull> open() {
        return forge.call("reviews.open",
                () -> repository.pullRequests.stream()
                        .filter(FakeRepository.PullRequest::isOpen)
                        .map(this::view)
                        .toList());
    }

    @Override
    public Optional<Pull> find(long number) {
        return forge.call("reviews.find",
                () -> repository.pullRequests.stream()
                        .filter(pull -> pull.number == number)
                        .findFirst()
                        .map(this::view));
    }

    private Pull view(FakeRepository.PullRequest pull) {
        int version = Objects.hash(pull.title, pull.description, pull.tip, pull.labels, pull.labelEvents, pull.reviews,
                pull.comments);
        return new Pull(pull.number, pull.url(), pull.state, pull.title, pull.description, pull.author,
                pull.author.equals(forge.user()), pull.opened, List.copyOf(pull.labels), pull.branch, pull.tip,
                pull.base, pull.fromFork, String.valueOf(version));
    }

    @Override
    public Conflict conflict(long number) {
        return read("conflict", number, pull -> {
            boolean overlaps = changes(pull.tip, baseTip(pull)).entrySet()
                    .stream()
                    .anyMatch(
                            change -> !changes(baseTip(pull), pull.tip).getOrDefault(change.getKey(), change.getValue())
                                    .equals(change.getValue()));
            return pull.conflict == Conflict.NO && overlaps ? Conflict.YES : pull.conflict;
        });
    }

    private String baseTip(FakeRepository.PullRequest pull) {
        return repository.branches.containsKey(pull.base) ? repository.tip(pull.base).id() : "";
    }

    /** The old and the new content of each file that a commit has changed since it parted from the other one. */
    private Map<String, List<String>> changes(String commit, String other) {
        var common = history(commit).filter(id -> history(other).anyMatch(id::equals)).findFirst().orElse(commit);
        var changes = new TreeMap<String, List<String>>();
        Stream.of(common, commit)
                .flatMap(id -> files(id).keySet().stream())
                .forEach(path -> changes.put(path,
                        Stream.of(common, commit)
                                .map(id -> files(id).getOrDefault(path, plain(path, "")).content())
                                .toList()));
        changes.values().removeIf(contents -> contents.getFirst().equals(contents.getLast()));
        return changes;
    }

    private Stream<String> history(String commit) {
        return Stream.iterate(commit, repository.commits::containsKey,
                id -> Objects.requireNonNull(repository.commits.get(id)).parent());
    }

    private Map<String, Clone.File> files(String commit) {
        return Optional.ofNullable(repository.commits.get(commit)).map(FakeRepository.Commit::files).orElse(Map.of());
    }

    /** Each changed file is replaced as a whole. */
    private String diff(FakeRepository.PullRequest pull) {
        var text = new StringBuilder();
        changes(pull.tip, baseTip(pull)).forEach((path, contents) -> {
            text.append("diff --git a/" + path + " b/" + path + "\n--- a/" + path + "\n+++ b/" + path + "\n");
            contents.getFirst().lines().forEach(line -> text.append("-" + line + "\n"));
            contents.getLast().lines().forEach(line -> text.append("+" + line + "\n"));
        });
        return text.toString();
    }

    @Override
    public boolean isProtected(String branch) {
        return forge.call("reviews.isProtected", () -> repository.protectedBranches.contains(branch));
    }

    @Override
    public List<Event> events(long number, String label) {
        return read("events", number, pull -> {
            var events = new TreeMap<Long, Event>();
            Optional.ofNullable(pull.labelEvents.get(label))
                    .ifPresent(set -> events.put(set.id(),
                            event("l" + set.id(), Event.Kind.LABEL, set.user(), set.time())));
            for (var review : pull.reviews) {
                if (review.verdict() == Review.Verdict.REQUEST_CHANGES
                        && laterVerdicts(pull, review).allMatch(Review.Verdict.COMMENT::equals)) {
                    events.put(review.id(),
                            event("r" + review.id(), Event.Kind.CHANGES_REQUESTED, review.user(), review.time()));
                }
            }
            return List.copyOf(events.values());
        });
    }

    private Event event(String id, Event.Kind kind, String user, Instant time) {
        return new Event(id, kind, user, time, repository.bots.contains(user), user.equals(forge.user()));
    }

    private static Stream<Review.Verdict> laterVerdicts(FakeRepository.PullRequest pull, Review review) {
        return pull.reviews.stream()
                .filter(other -> other.id() > review.id() && other.user().equals(review.user()))
                .map(Review::verdict);
    }

    @Override
    public List<Remark> unresolved(long number) {
        return read("unresolved", number, pull -> {
            var texts = pull.reviews.stream()
                    .filter(review -> !review.text().isBlank() && review.verdict() != Review.Verdict.APPROVE
                            && laterVerdicts(pull, review).noneMatch(Review.Verdict.APPROVE::equals))
                    .map(review -> new Remark(review.user(), repository.bots.contains(review.user()), "", List.of(),
                            review.text()));
            return Stream.concat(texts, pull.remarks.stream()).toList();
        });
    }

    @Override
    public Map<Span, Excerpt> excerpts(Pull pull, Collection<Span> spans) {
        return spans.stream()
                .distinct()
                .collect(Collectors.toMap(span -> span, span -> repository.excerpts.getOrDefault(span,
                        new Excerpt(span.text(), Excerpt.Fate.UNCHANGED, span.first()))));
    }

    @Override
    public Checks failedChecks(Pull pull) {
        return read("failedChecks", pull.number(),
                stored -> new Checks(List.copyOf(stored.failedChecks), List.copyOf(repository.checkWarnings)));
    }

    @Override
    public JobLog log(long job, int maxBytes, Duration timeout) {
        return forge.call("reviews.log", () -> repository.logs.getOrDefault(job, JobLog.Missing.GONE));
    }

    @Override
    public Diff diff(long number, int maxBytes) {
        return read("diff", number, pull -> {
            var text = pull.diff.isEmpty() ? diff(pull) : pull.diff;
            var bytes = text.getBytes(UTF_8);
            if (bytes.length <= maxBytes) {
                return new Diff(text, true);
            }
            var beginning = new String(bytes, 0, maxBytes, UTF_8);
            return new Diff(beginning.substring(0, beginning.lastIndexOf('\n') + 1), false);
        });
    }

    @Override
    public boolean isEditedSince(long number, Instant time) {
        return read("isEditedSince", number, pull -> !pull.edited.isBefore(time));
    }

    @Override
    public List<Forge.Comment> comments(long number) {
        return read("comments", number, pull -> pull.comments.stream()
                .map(comment -> new Forge.Comment(comment.id(), comment.user(), comment.user().equals(forge.user()),
                        repository.bots.contains(comment.user()), comment.text()))
                .toList());
    }

    @Override
    public void comment(long number, String text) {
        forge.run("reviews.comment", () -> repository.pullRequest(number).comment(forge.user(), text));
    }

    @Override
    public void editComment(long number, long comment, String text) {
        forge.run("reviews.editComment", () -> repository.pullRequest(number).comments
                .replaceAll(stored -> stored.id() == comment
                        ? new FakeRepository.Comment(comment, stored.user(), text)
                        : stored));
    }

    @Override
    public void removeLabel(long number, String label) {
        forge.run("reviews.removeLabel", () -> repository.pullRequest(number).labels.removeIf(label::equalsIgnoreCase));
    }

    private <T> T read(String method, long number, Function<FakeRepository.PullRequest, T> reader) {
        return forge.call("reviews." + method, () -> reader.apply(repository.pullRequest(number)));
    }
}
