package io.claudeflow.swarm.operator.mesh.template;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.Reviews.Event;
import io.claudeflow.swarm.forges.Reviews.Pull;
import io.claudeflow.swarm.mesh.hivemind.DeliveryNames;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries;
import io.claudeflow.swarm.operator.mesh.feedback.Feedback;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One poll of the pull requests of one repository. The label, or a review that requests changes, starts a round: one run with one comment, which records
 * these events. A pull request has one round at a time, and events that come meanwhile start the next one. The methods block, and throw a ForgeException on failure.
 */
final class ReviewPoll {
    /** The events of a round are in an annotation, and the operator's cache drops long ones. Further events start the next round. */
    private static final int MAX_EVENTS = 10;
    /** The limit of {@code spec.pullRequest.branch}. */
    private static final int MAX_BRANCH_CHARS = 200;
    /** The time within which a delivery sets the labels of the pull request that it has opened. */
    private static final Duration OPENING = Duration.ofMinutes(1);

    private final WatchedRepository repository;
    private final Reviews reviews;
    private final Memory memory;
    private final @Nullable Instant since;

    /** What the polls of one repository remember to save requests. */
    static final class Memory {
        /** The pull requests that need no action until they or the template change, by their numbers. */
        private final Map<Long, Settled> settled = new HashMap<>();
    }

    private record Settled(String version, Optional<String> warning) {}

    ReviewPoll(WatchedRepository repository, Memory memory) {
        this.repository = repository;
        this.memory = memory;
        reviews = repository.forge.reviews();
        since = IssueRuns.reviewsSince(repository.template).orElse(null);
    }

    /** It also runs if the template asks for no reviews, because earlier rounds still report their end, and runs are kept while their pull request is open. */
    void run() {
        var rounds = repository.runs.stream().filter(ReviewRun::isOne).toList();
        repository.report(rounds, this::report);
        if (since == null && repository.runs.stream().noneMatch(OpenPullRequests::isAssumedFor)) {
            return;
        }
        var open = reviews.open();
        var numbers = open.stream().map(Pull::number).collect(Collectors.toSet());
        OpenPullRequests.markEnded(repository, numbers);
        rounds.stream()
                .filter(run -> !numbers.contains(ReviewRun.number(run)))
                .forEach(run -> Runs.cancel(run, repository.client()));
        memory.settled.keySet().retainAll(numbers);
        if (since != null) {
            var watched = rounds.stream()
                    .filter(run -> !Runs.phase(run).terminal())
                    .map(ReviewRun::number)
                    .collect(Collectors.toSet());
            repository.forEach(open.stream()
                    .filter(pull -> pull.hasLabel(repository.label) || Deliveries.isOwn(pull)
                            || watched.contains(pull.number()))
                    .toList(), pull -> look(pull, since));
        }
    }

    private void report(SwarmTask run) {
        long number = ReviewRun.number(run);
        var events = ReviewRun.events(run);
        ownComments(number).stream()
                .filter(comment -> comment.current().events().contains(events.getFirst()))
                .findFirst()
                .orElseGet(() -> newComment(number))
                .write(events, !Runs.phase(run).terminal(), ReviewComment.about(run, reviews.conflict(number)));
    }

    private void look(Pull pull, Instant limit) {
        var version = repository.template.getMetadata().getGeneration() + " " + pull.version();
        var known = memory.settled.get(pull.number());
        if (known == null || !known.version().equals(version)) {
            memory.settled.remove(pull.number());
            var events = reviews.events(pull.number(), repository.label);
            var label = events.stream()
                    .filter(event -> event.kind() == Event.Kind.LABEL && pull.hasLabel(repository.label))
                    .findFirst();
            known = new Settled(version, label.flatMap(event -> whyIgnored(event, pull, limit))
                    .map(reason -> "the label on pull request " + pull.number() + " starts nothing, because " + reason
                            + "; remove it, and set it again"));
            // The server may list a label before it has a record of the event.
            if (advance(pull, events, limit) && label.isPresent() == pull.hasLabel(repository.label)) {
                memory.settled.put(pull.number(), known);
            }
        }
        known.warning().ifPresent(repository.warnings::add);
    }

    private static Optional<String> whyIgnored(Event event, Pull pull, Instant limit) {
        if (event.time().isBefore(limit)) {
            return Optional.of("it is older than spec.repositories.reviews");
        }
        // The owner of the token may be a person, so only a label that came with the new pull request is the swarm's.
        if (event.own() && pull.own() && event.time().isBefore(pull.opened().plus(OPENING))) {
            return Optional.of("the swarm's account has set it when it opened the pull request");
        }
        return event.bot() ? Optional.of("a bot has set it") : Optional.empty();
    }

    /** Takes the next step for a pull request. Returns whether it needs no further one until it changes. */
    private boolean advance(Pull pull, List<Event> events, Instant limit) {
        var recent = events.stream().filter(event -> whyIgnored(event, pull, limit).isEmpty()).toList();
        var rounds = storedRounds(pull);
        var unfinished = rounds.stream()
                .filter(run -> !Runs.phase(run).terminal() || !WatchedRepository.isReported(run))
                .toList();
        if (!unfinished.isEmpty()) {
            unfinished.stream()
                    .filter(run -> hasLostItsLabel(run, pull, events))
                    .forEach(run -> Runs.cancel(run, repository.client()));
            return false;
        }
        var comments = ownComments(pull.number());
        comments.stream()
                .filter(comment -> comment.current().working())
                .forEach(comment -> comment.write(List.of(), false, IssueComment.DELETED + ReviewComment.RETRY_HINT));
        var handled = Stream.concat(comments.stream().map(comment -> comment.current().events()),
                rounds.stream().map(ReviewRun::events)).flatMap(List::stream).collect(Collectors.toSet());
        var requests = new ArrayList<Event>();
        for (var event : recent) {
            boolean isNew = !handled.contains(id(event));
            if (event.kind() == Event.Kind.CHANGES_REQUESTED) {
                if (isNew && Deliveries.isOwn(pull) && repository.maintainers.include(event.user())) {
                    requests.add(event);
                }
            } else if (pull.hasLabel(repository.label)) {
                if (isNew) {
                    repository.maintainers.whyLabelIsRefused(event.user())
                            .ifPresentOrElse(reason -> refuse(pull, List.of(event), reason), () -> requests.add(event));
                } else {
                    reviews.removeLabel(pull.number(), repository.label);
                }
            }
        }
        return requests.isEmpty() || begin(pull, requests.subList(0, Math.min(MAX_EVENTS, requests.size())));
    }

    /** The cache may lack a round that has just been created. */
    private List<SwarmTask> storedRounds(Pull pull) {
        return repository.client()
                .resources(SwarmTask.class)
                .inNamespace(repository.template.getMetadata().getNamespace())
                .withLabel(ReviewRun.LABEL, ReviewRun.key(repository.url, pull.number()))
                .list()
                .getItems();
    }

    /** Whether a person has removed the label that started the round. The swarm has removed that of a round which is retried. */
    private boolean hasLostItsLabel(SwarmTask run, Pull pull, List<Event> events) {
        return !pull.hasLabel(repository.label) && run.getSpec().rerun() == null && events.stream()
                .anyMatch(event -> event.kind() == Event.Kind.LABEL && ReviewRun.events(run).contains(id(event)));
    }

    /** Starts, refuses or postpones a round. Returns whether it has been refused. */
    private boolean begin(Pull pull, List<Event> requests) {
        var refusal = refusal(pull);
        if (refusal != null) {
            refuse(pull, requests, refusal);
            return true;
        }
        if (!repository.hasRoomForARun()) {
            return false;
        }
        // The tip in the list may be the one from before the last round.
        var tip = repository.forge.branches().tip(pull.branch()).orElse(null);
        if (tip == null) {
            refuse(pull, requests, "the branch no longer exists");
            return true;
        }
        var ids = requests.stream().map(ReviewPoll::id).toList();
        var feedback = new Feedback(reviews, repository.maintainers, pull.at(tip),
                Boolean.TRUE.equals(repository.settings.logs())).data(requests.getLast().time());
        var run = repository.start(ReviewRun.of(repository, pull, tip, ids, feedback));
        newComment(pull.number()).write(ids, true, ReviewComment.about(run, Reviews.Conflict.NOT_YET_KNOWN));
        return false;
    }

    private @Nullable String refusal(Pull pull) {
        var branch = pull.branch();
        if (pull.fromFork()) {
            return "the pull request comes from a fork, to which the swarm does not push";
        }
        if (branch.equals(repository.forge.defaultBranch())) {
            return "the swarm never pushes to the default branch";
        }
        if (branch.length() > MAX_BRANCH_CHARS) {
            return "the name of the branch has more than " + MAX_BRANCH_CHARS + " characters";
        }
        if (!branch.startsWith(DeliveryNames.BRANCH_PREFIX)
                && repository.settings.branches().stream().noneMatch(pattern -> matches(pattern, branch))) {
            return "the branch is neither below `" + DeliveryNames.BRANCH_PREFIX
                    + "` nor allowed by `spec.repositories.branches` of the swarm's task";
        }
        return Deliveries.isProtected(reviews, pull)
                ? "the branch is protected, and the swarm never pushes to such a branch"
                : null;
    }

    private static boolean matches(String pattern, String branch) {
        return branch
                .matches(Stream.of(pattern.split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }

    private void refuse(Pull pull, List<Event> requests, String reason) {
        newComment(pull.number()).write(requests.stream().map(ReviewPoll::id).toList(), false,
                IssueComment.REFUSED + reason + ".");
        if (requests.stream().anyMatch(event -> event.kind() == Event.Kind.LABEL)) {
            reviews.removeLabel(pull.number(), repository.label);
        }
    }

    private static String id(Event event) {
        return IssueComment.event(event.id());
    }

    private List<OwnComment> ownComments(long number) {
        return OwnComment.among(reviews.comments(number), (id, text) -> reviews.editComment(number, id, text));
    }

    private OwnComment newComment(long number) {
        return OwnComment.unwritten(text -> reviews.comment(number, text));
    }
}
