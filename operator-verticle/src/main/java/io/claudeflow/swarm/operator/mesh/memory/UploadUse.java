package io.claudeflow.swarm.operator.mesh.memory;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.EachSpec;
import io.claudeflow.swarm.api.v1alpha1.task.InputSpec;
import io.claudeflow.swarm.api.v1alpha1.task.ItemsStatus;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.mesh.memory.SpareUploads;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows which uploads the SwarmTasks need. It also remembers when tasks have begun with an upload, so that a gateway can tell whether a
 * command's claim still waits for its task. Any thread.
 */
public final class UploadUse {
    private final Supplier<? extends Collection<SwarmTask>> tasks;
    private final InstantSource clock;
    /** By the UID and the generation of a task. */
    private final Map<String, Start> starts = new ConcurrentHashMap<>();

    private record Start(Set<String> uploads, Instant time) {}

    public UploadUse(Supplier<? extends Collection<SwarmTask>> tasks, InstantSource clock) {
        this.tasks = tasks;
        this.clock = clock;
    }

    /** All uploads that a task names. */
    public static Set<String> of(SwarmTask task) {
        return Stream.concat(inputs(task), ownData(task)).collect(Collectors.toSet());
    }

    private static Stream<String> inputs(SwarmTask task) {
        return task.getSpec().inputs().stream().map(InputSpec::upload).filter(Objects::nonNull);
    }

    /** A table shows the rows that its task has got, and no command can upload the earlier conversation of a follow-up again. */
    private static Stream<String> ownData(SwarmTask task) {
        return Stream.concat(Optional.ofNullable(task.getSpec().each()).map(EachSpec::data).stream(),
                Stream.ofNullable(task.getSpec().continues()));
    }

    /** See {@link JobLabel#of}. */
    public static Optional<String> job(SwarmTask task) {
        var spec = task.getSpec();
        return JobLabel.of(labels(task), Objects.requireNonNullElse(task.getMetadata().getGenerateName(), ""),
                spec.executor() == SwarmTaskSpec.Executor.LLM, Objects.requireNonNullElse(spec.reuse(), ""));
    }

    private static Map<String, String> labels(SwarmTask task) {
        return Objects.requireNonNullElse(task.getMetadata().getLabels(), Map.of());
    }

    /** Empty if the task has not ended, or is about to run again. */
    private static Optional<Instant> ended(SwarmTask task) {
        var status = task.getStatus();
        var rerun = task.getSpec().rerun();
        if (status == null || status.phase() == null || !status.phase().terminal() || rerun != null
                && Objects.requireNonNullElse(rerun.number(), 0) > Objects.requireNonNullElse(status.rerun(), 0)) {
            return Optional.empty();
        }
        return Optional.ofNullable(status.finishedAt()).map(Instant::parse);
    }

    /** A job with the label and without an expiry is one that its user keeps. */
    private static boolean mayLoseInputs(SwarmTask task) {
        var spec = task.getSpec();
        return job(task).isPresent() && spec.schedule() == null && spec.repositories() == null
                && spec.pullRequest() == null
                && (spec.ttlSecondsAfterFinished() != null || !labels(task).containsKey(JobLabel.NAME));
    }

    /** Call it when a task appears, and when its spec changes. A retry and a resumption count as starts too. */
    public void changed(SwarmTask task) {
        var uploads = of(task);
        var meta = task.getMetadata();
        var spec = task.getSpec();
        if (uploads.isEmpty()) {
            return;
        }
        var now = clock.instant();
        // A task that has a status was created before this operator has started. Timestamps lack the fraction of their second.
        var created = task.getStatus() == null ? now : Instant.parse(meta.getCreationTimestamp()).plusSeconds(1);
        starts.putIfAbsent(meta.getUid() + "/1", new Start(uploads, created.isAfter(now) ? now : created));
        if (ended(task).isEmpty() && !Boolean.TRUE.equals(spec.cancel()) && !Boolean.TRUE.equals(spec.suspend())
                && meta.getGeneration() > 1) {
            starts.putIfAbsent(meta.getUid() + "/" + meta.getGeneration(), new Start(uploads, now));
        }
        var outdated = now.minus(SpareUploads.CLAIM_LIFETIME);
        starts.values().removeIf(start -> start.time().isBefore(outdated));
    }

    /** Those of the uploads that no SwarmTask needs, each with the end of the last job that names it. */
    Map<String, Optional<Instant>> spare(Set<String> names) {
        var spare = new HashMap<String, Optional<Instant>>();
        names.forEach(name -> spare.put(name, Optional.empty()));
        for (var task : tasks.get()) {
            var ended = ended(task).filter(_ -> mayLoseInputs(task));
            ownData(task).forEach(spare::remove);
            inputs(task).forEach(name -> spare.computeIfPresent(name, (_, before) -> ended.isEmpty()
                    ? null
                    : before.filter(other -> other.isAfter(ended.get())).or(() -> ended)));
        }
        return spare;
    }

    /** The inputs of the tables that have rows to check. */
    Set<String> toCheck() {
        return tasks.get()
                .stream()
                .collect(Collectors.groupingBy(task -> labels(task).getOrDefault(JobLabel.TABLE, task.ledgerUid())))
                .values()
                .stream()
                .filter(UploadUse::hasRowsToCheck)
                .flatMap(List::stream)
                .flatMap(UploadUse::inputs)
                .collect(Collectors.toSet());
    }

    /** The status counts until somebody has read the table. It knows neither the corrections, nor marks such as those for sums. */
    private static boolean hasRowsToCheck(List<? extends SwarmTask> parts) {
        return parts.stream()
                .flatMap(task -> Stream.ofNullable(task.getMetadata().getAnnotations()))
                .flatMap(annotations -> Stream.ofNullable(annotations.get(JobLabel.TO_CHECK)))
                .findFirst()
                .map(count -> !count.startsWith("0 "))
                .orElseGet(() -> parts.stream()
                        .anyMatch(task -> Optional.ofNullable(task.getStatus())
                                .map(SwarmTaskStatus::items)
                                .map(ItemsStatus::toCheck)
                                .orElse(0) > 0));
    }

    /** Read these before {@link #spare}: a task that is among the starts is then also in the cache. */
    Map<String, List<Instant>> starts() {
        return starts.values()
                .stream()
                .flatMap(start -> start.uploads().stream().map(name -> Map.entry(name, start.time())))
                .collect(Collectors.groupingBy(Map.Entry::getKey,
                        Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    List<Long> millisAgo(List<Instant> times) {
        var now = clock.instant();
        return times.stream().map(time -> Duration.between(time, now).toMillis()).toList();
    }

    /** The names under which the data of all SwarmTasks is stored: their UIDs and their uploads. */
    Set<String> owners() {
        var owners = new HashSet<String>();
        for (var task : tasks.get()) {
            owners.add(task.ledgerUid());
            owners.addAll(of(task));
        }
        return owners;
    }
}
