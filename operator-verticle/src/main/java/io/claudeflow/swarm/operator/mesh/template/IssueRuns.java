package io.claudeflow.swarm.operator.mesh.template;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.RepositoriesStatus;
import io.claudeflow.swarm.api.v1alpha1.task.ScheduleStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.operator.mesh.delivery.ForgeAccess;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls the repositories of the templates with an issue label, each template on a thread of its own. Any thread. */
public final class IssueRuns implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IssueRuns.class);

    private final Parts parts;
    private final Map<String, Poller> byUid = new ConcurrentHashMap<>();

    /** @param changed is told the name of a template whose poll has ended */
    public record Parts(ForgeAccess access, PrimaryResourceCache<SwarmTask> tasks, EventRecorder events, String cluster,
            ThreadFactory threads, Consumer<String> changed) {}

    public IssueRuns(Parts parts) {
        this.parts = parts;
    }

    public static boolean polls(SwarmTask template) {
        var repositories = template.getSpec().repositories();
        return repositories != null && repositories.issueLabel() != null;
    }

    /** Whether the issue or the pull request of a run knows how it has ended. That is true of any task that no poll has created. */
    public static boolean isReported(SwarmTask run) {
        return Runs.annotation(run, WatchedRepository.EVENT).isEmpty() || WatchedRepository.isReported(run);
    }

    /**
     * The value for {@code status.schedule.reviewsSince}, which a restart and a restore keep. Null if the template asks for no reviews. It has whole seconds,
     * like the times of the servers.
     */
    public static @Nullable String nextReviewsSince(SwarmTask template, Instant now) {
        if (!wantsReviews(template)) {
            return null;
        }
        var meta = template.getMetadata();
        var setAt = meta.getGeneration() == 1 ? Instant.parse(meta.getCreationTimestamp()) : now;
        return reviewsSince(template).orElse(setAt).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Empty if the template asks for no reviews, or if its status does not have the time yet. */
    static Optional<Instant> reviewsSince(SwarmTask template) {
        return Optional.ofNullable(template.getStatus())
                .filter(_ -> wantsReviews(template))
                .map(SwarmTaskStatus::schedule)
                .map(ScheduleStatus::reviewsSince)
                .map(Instant::parse);
    }

    private static boolean wantsReviews(SwarmTask template) {
        return Boolean.TRUE.equals(Objects.requireNonNull(template.getSpec().repositories()).reviews());
    }

    public static RepositoriesStatus count(List<SwarmTask> runs) {
        return Runs.count(runs.stream().map(Runs::phase).toList(), runs.size(), runs);
    }

    /**
     * Polls all repositories if that is due, and else those whose runs have news. Returns the problems of the last polls.
     *
     * @param due the last time at which the schedule has asked for a poll
     * @param paused whether no further run may begin now
     */
    public List<String> advance(SwarmTask template, Instant due, boolean paused) {
        var poller = byUid.computeIfAbsent(template.getMetadata().getUid(), _ -> new Poller());
        poller.advance(template, due, paused);
        return lines(poller.problems);
    }

    /** What the last polls have warned of, although they have succeeded. */
    public List<String> warnings(SwarmTask template) {
        var poller = byUid.get(template.getMetadata().getUid());
        return poller == null ? List.of() : lines(poller.warnings);
    }

    private static List<String> lines(Map<String, List<String>> byUrl) {
        return byUrl.entrySet()
                .stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(lines -> lines.getValue().stream().map(line -> lines.getKey() + ": " + line))
                .toList();
    }

    public void forget(SwarmTask template) {
        Optional.ofNullable(byUid.remove(template.getMetadata().getUid())).ifPresent(poller -> poller.stopped = true);
    }

    @Override
    public void close() {
        byUid.values().forEach(poller -> poller.stopped = true);
    }

    static List<String> urls(SwarmTask template) {
        return Objects.requireNonNull(template.getSpec().repositories()).urls();
    }

    private record Memory(IssuePoll.Memory issues, ReviewPoll.Memory reviews) {}

    private final class Poller {
        private final AtomicBoolean busy = new AtomicBoolean();
        private final Map<String, List<String>> problems = new ConcurrentHashMap<>();
        private final Map<String, List<String>> warnings = new ConcurrentHashMap<>();
        /** By URL. Only the polling thread uses it. */
        private final Map<String, Memory> memories = new HashMap<>();
        private volatile String polled = "";
        private volatile boolean stopped;

        void advance(SwarmTask template, Instant due, boolean paused) {
            var round = template.getMetadata().getGeneration() + " " + due + " " + reviewsSince(template);
            var runs = Runs.of(template, parts.tasks()).stream().collect(Collectors.groupingBy(Runs::url));
            boolean all = !round.equals(polled);
            // A repository with a problem waits for the next round, so that a failure does not repeat at once.
            var news = runs.entrySet()
                    .stream()
                    .filter(own -> !problems.containsKey(own.getKey())
                            && !own.getValue().stream().allMatch(IssueRuns::isReported))
                    .map(Map.Entry::getKey)
                    // The template's token must not reach the server that it had before.
                    .filter(url -> RepositoryUrl.originOf(url)
                            .equals(RepositoryUrl.originOf(urls(template).getFirst())))
                    .toList();
            if ((all || !news.isEmpty()) && busy.compareAndSet(false, true)) {
                polled = round;
                parts.threads().newThread(() -> {
                    try {
                        poll(template, all ? urls(template) : news,
                                runs, due, paused);
                    } finally {
                        busy.set(false);
                        parts.changed().accept(template.getMetadata().getName());
                    }
                }).start();
            }
        }

        private void poll(SwarmTask template, List<String> urls, Map<String, List<SwarmTask>> runs, Instant due,
                boolean paused) {
            long active = runs.values()
                    .stream()
                    .flatMap(List::stream)
                    .filter(run -> !Runs.phase(run).terminal())
                    .count();
            var free = new AtomicInteger(paused ? 0 : RepositoryRuns.parallelism(template) - (int) active);
            var watched = urls(template);
            problems.keySet().retainAll(watched);
            warnings.keySet().retainAll(watched);
            memories.keySet().retainAll(watched);
            for (var url : urls) {
                if (stopped) {
                    return;
                }
                try {
                    var memory = memories.computeIfAbsent(url,
                            _ -> new Memory(new IssuePoll.Memory(), new ReviewPoll.Memory()));
                    // A repository that was removed from the template only learns how its runs have ended.
                    var repository = new WatchedRepository(parts, template, url, runs.getOrDefault(url, List.of()),
                            watched.contains(url) ? free : new AtomicInteger(), due);
                    new IssuePoll(repository, memory.issues()).run();
                    new ReviewPoll(repository, memory.reviews()).run();
                    repository.maintainers.warning().ifPresent(repository.warnings::addFirst);
                    repository.forge.whyEditsAreLeftOut()
                            .ifPresent(reason -> repository.warnings.add(reason
                                    + "; so edited comments reach no model, and you have to write a new one instead"));
                    warnings.put(url, List.copyOf(repository.warnings));
                    repository.throwFirstRefusal();
                    problems.remove(url);
                } catch (ForgeException | KubernetesClientException e) {
                    problems.put(url, List.of(String.valueOf(e.getMessage())));
                } catch (RuntimeException e) {
                    LOG.atError()
                            .addKeyValue("task", template.getMetadata().getName())
                            .setCause(e)
                            .log("a poll of issues ended by a defect");
                    problems.put(url,
                            List.of("a defect of the operator has ended the poll: " + e.getClass().getSimpleName()));
                }
            }
        }
    }
}
