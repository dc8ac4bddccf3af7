package io.claudeflow.swarm.operator.mesh.schedule;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.ScheduleSpec;
import io.claudeflow.swarm.api.v1alpha1.task.ScheduleSpec.ConcurrencyPolicy;
import io.claudeflow.swarm.api.v1alpha1.task.ScheduleStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.operator.mesh.restore.RestoredStatus;
import io.claudeflow.swarm.operator.mesh.template.IssueRuns;
import io.claudeflow.swarm.operator.mesh.template.OpenPullRequests;
import io.claudeflow.swarm.operator.mesh.template.Runs;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReconcileTriggers;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Starts the runs of templates when they are due, and deletes old ones. Of several missed runs, only the last one starts. Any thread. */
public final class Schedules {
    /** How long the tasks of a template's repositories stay at least, because a client reads them after it has seen the end. */
    public static final Duration TIME_TO_READ = Duration.ofSeconds(30);
    private static final int KEEP = 3;
    /** The person who starts a run by hand needs time to read its results, logs and patches. */
    private static final Duration MANUAL_RUN_RETENTION = Duration.ofHours(1);
    /** A timer does not notice that the machine has slept, or that its clock was set. */
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
    private static final DateTimeFormatter SHOWN = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm VV", Locale.ROOT);

    private final PrimaryResourceCache<SwarmTask> tasks;
    private final ReconcileTriggers<SwarmTask> signals;
    private final EventRecorder events;

    /**
     * What a template's status has to say.
     *
     * @param pause until it has to be advanced again
     */
    public record Next(ConditionState accepted, ScheduleStatus status, Duration pause) {}

    public Schedules(PrimaryResourceCache<SwarmTask> tasks, ReconcileTriggers<SwarmTask> signals,
            EventRecorder events) {
        this.tasks = tasks;
        this.signals = signals;
        this.events = events;
    }

    /**
     * Does what is due. Blocks.
     *
     * @param cluster the name of the SwarmCluster that has the template
     * @param full    whether the swarm refuses new tasks; runs then do not pile up, as with the policy Forbid
     */
    public Next advance(SwarmTask template, String cluster, boolean full, Instant now, KubernetesClient client) {
        var schedule = Objects.requireNonNull(template.getSpec().schedule());
        var last = last(template);
        var runs = Runs.of(template, tasks);
        prune(template, runs, Objects.requireNonNullElse(schedule.keep(), KEEP), now, client);
        boolean restored = last.resumedAt() == null && !template.ledgerUid().equals(template.getMetadata().getUid());
        if (Boolean.TRUE.equals(template.getSpec().suspend())) {
            return new Next(
                    scheduled(
                            restored ? RestoredStatus.SUSPENDED : "no runs while spec.suspend is true"),
                    last, MAX_PAUSE);
        }
        var inEffect = schedule.cron() + " " + Objects.requireNonNullElse(schedule.timeZone(), "UTC");
        if (restored || last.times() != null && !last.times().equals(inEffect)) {
            // The earlier swarm may have started every run that was due until now, and new times apply only from now on.
            last = last.withResumedAt(now.truncatedTo(ChronoUnit.SECONDS).toString());
        }
        try {
            var times = new CronTimes(schedule.cron(), schedule.timeZone());
            var next = times.after(now);
            var due = times.last(since(template, schedule, last.resumedAt(), now), now);
            var active = runs.stream()
                    .filter(run -> !Runs.phase(run).terminal()
                            && !ScheduledRun.due(run).equals(Optional.ofNullable(due)))
                    .toList();
            var message = "next run at " + SHOWN.format(next.atZone(times.zone()));
            boolean oneAtATime = schedule.concurrencyPolicy() == ConcurrencyPolicy.FORBID
                    || full && schedule.concurrencyPolicy() != ConcurrencyPolicy.REPLACE;
            if (IssueRuns.polls(template)) {
                // The runs of issues come from the poll that this time makes due.
                message = "next look for issues at " + SHOWN.format(next.atZone(times.zone()));
                last = due == null
                        ? last
                        : ScheduleStatus.NONE.withLastRun(due.toString(), null).withResumedAt(last.resumedAt());
            } else if (due != null && oneAtATime && !active.isEmpty()) {
                message = "the next run waits for " + active.getFirst().getMetadata().getName();
            } else if (due != null) {
                if (schedule.concurrencyPolicy() == ConcurrencyPolicy.REPLACE) {
                    active.forEach(run -> client.resource(run).delete());
                }
                last = start(template, cluster, due, client).withResumedAt(last.resumedAt());
            }
            var pause = Duration.between(now, next).plusMillis(1);
            return new Next(scheduled(message), last.withNextRunAt(next.toString()).withTimes(inEffect),
                    pause.compareTo(MAX_PAUSE) < 0 ? pause : MAX_PAUSE);
        } catch (IllegalArgumentException e) {
            return new Next(ConditionState.no(ConditionCatalog.ACCEPTED, ConditionCatalog.INVALID,
                    String.valueOf(e.getMessage())), last, MAX_PAUSE);
        }
    }

    private static ConditionState scheduled(String message) {
        return ConditionState.yes(ConditionCatalog.ACCEPTED, ConditionCatalog.SCHEDULED, message);
    }

    /** The last run, without a next one. */
    private static ScheduleStatus last(SwarmTask template) {
        var status = template.getStatus() == null ? null : template.getStatus().schedule();
        return status == null
                ? ScheduleStatus.NONE
                : status.withNextRunAt(null);
    }

    private static Instant lastDue(SwarmTask template) {
        return Instant.parse(
                Objects.requireNonNullElse(last(template).lastRunAt(), template.getMetadata().getCreationTimestamp()));
    }

    /** Runs that were due until then are done, or too late. */
    private static Instant since(SwarmTask template, ScheduleSpec schedule, @Nullable String resumedAt, Instant now) {
        var last = resumedAt == null
                ? lastDue(template)
                : Collections.max(List.of(lastDue(template), Instant.parse(resumedAt)));
        var late = schedule.startingDeadline() == null
                ? last
                : now.minus(Durations.parse(schedule.startingDeadline())).minusSeconds(1);
        return late.isAfter(last) ? late : last;
    }

    private ScheduleStatus start(SwarmTask template, String cluster, Instant due, KubernetesClient client) {
        ScheduledRun.of(template, cluster, due).create(client, events);
        return ScheduleStatus.NONE.withLastRun(due.toString(), ScheduledRun.name(template, due));
    }

    /** The newest round of a template with repositories stays whole. So does a patch that has not been delivered, and an issue's task whose pull request is open. */
    private static void prune(SwarmTask template, List<SwarmTask> runs, int keep, Instant now,
            KubernetesClient client) {
        var newest = runs.stream()
                .filter(_ -> template.getSpec().repositories() != null)
                .flatMap(run -> ScheduledRun.due(run).stream())
                .max(Comparator.naturalOrder());
        runs.stream()
                .filter(run -> Runs.phase(run).terminal() && recorded(template, run))
                .sorted(Comparator.comparing((SwarmTask run) -> ScheduledRun.due(run)
                        .orElseGet(() -> Instant.parse(run.getMetadata().getCreationTimestamp()))).reversed())
                .collect(Collectors.partitioningBy(run -> Runs.phase(run) == Phase.COMPLETED))
                .values()
                .forEach(alike -> alike.stream()
                        .skip(keep)
                        .filter(run -> !Runs.undelivered(run) && !OpenPullRequests.keeps(template, run)
                                && !mayStillBeRead(template, run, now)
                                && (newest.isEmpty() || !newest.equals(ScheduledRun.due(run))))
                        .forEach(run -> client.resource(run).delete()));
    }

    private static boolean mayStillBeRead(SwarmTask template, SwarmTask run, Instant now) {
        var finished = run.getStatus().finishedAt();
        boolean manual = ScheduledRun.due(run).isEmpty();
        return finished != null && (manual || template.getSpec().repositories() != null)
                && now.isBefore(Instant.parse(finished).plus(manual ? MANUAL_RUN_RETENTION : TIME_TO_READ));
    }

    /** Whether a task may be deleted. A run that its template's status does not know of yet would be created again. */
    public boolean recorded(SwarmTask task) {
        return Runs.template(task)
                .flatMap(name -> tasks.get(task.getMetadata().getNamespace(), name))
                .filter(template -> Owner.controls(template, task))
                .map(template -> recorded(template, task))
                .orElse(true);
    }

    private static boolean recorded(SwarmTask template, SwarmTask run) {
        return IssueRuns.isReported(run)
                && ScheduledRun.due(run).filter(due -> due.isAfter(lastDue(template))).isEmpty();
    }

    /** A task has ended or was deleted; if it is a run, its template is advanced. */
    public void runEnded(SwarmTask task) {
        Runs.template(task).ifPresent(name -> signals.one(task.getMetadata().getNamespace(), name));
    }
}
