package io.claudeflow.swarm.local.controllers;

import io.claudeflow.swarm.kit.retry.Backoff;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the progress of a Job from its pods. Pure. */
final class JobPods {
    /** On pods that the Job has not counted yet. */
    static final String FINALIZER = "batch.kubernetes.io/job-tracking";
    private static final Duration LAST_WAIT = Duration.ofSeconds(60);
    /** Orders pods by their progress; those with the least are deleted first. */
    static final Comparator<Pod> LEAST_FIRST = Comparator
            .comparing((Pod pod) -> pod.getSpec().getNodeName() != null)
            .thenComparing(pod -> "Running".equals(PodTemplates.phase(pod)))
            .thenComparing(PodTemplates::ready)
            .thenComparing(pod -> pod.getMetadata().getCreationTimestamp(),
                    Comparator.nullsLast(Comparator.reverseOrder()));

    private JobPods() {}

    static boolean tracked(Pod pod) {
        return pod.getMetadata().getFinalizers().contains(FINALIZER);
    }

    /**
     * Whether the pod counts as a success. A pod that was deleted before it had ended does not, even if it then exits successfully:
     * kube-controller-manager decides by the pod's state at the moment of its check, which would be random here.
     */
    static boolean succeeded(Job job, Pod pod) {
        return "Succeeded".equals(PodTemplates.phase(pod)) && (replacedWhenEnded(job) || !cutShort(pod));
    }

    /**
     * Whether the pod counts as a failure. A deleted pod counts at once, in case it never ends by itself; except when pods are replaced
     * only after they have ended, or when the Job itself is being deleted.
     */
    static boolean failed(Job job, Pod pod) {
        if (PodTemplates.ended(pod)) {
            return !succeeded(job, pod);
        }
        return pod.getMetadata().getDeletionTimestamp() != null && !replacedWhenEnded(job)
                && job.getMetadata().getDeletionTimestamp() == null;
    }

    private static boolean cutShort(Pod pod) {
        var meta = pod.getMetadata();
        if (meta.getDeletionTimestamp() == null) {
            return false;
        }
        var grace = meta.getDeletionGracePeriodSeconds();
        var asked = Instant.parse(meta.getDeletionTimestamp()).minusSeconds(grace == null ? 0 : grace);
        return !finished(pod).isBefore(asked);
    }

    static boolean replacedWhenEnded(Job job) {
        return "Failed".equals(job.getSpec().getPodReplacementPolicy());
    }

    /** Whether the pod is being deleted and has not ended yet. */
    static boolean terminating(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() != null && !PodTemplates.ended(pod);
    }

    /** The number of container restarts in pods that have not ended. */
    static int restarts(List<Pod> pods) {
        return pods.stream()
                .filter(pod -> !PodTemplates.ended(pod))
                .flatMap(JobPods::containers)
                .mapToInt(container -> ReplicaSetController.number(container.getRestartCount()))
                .sum();
    }

    /**
     * When a replacement for a failed pod may start: at once after the first failure, 1 s after the second one in a row, then doubling up
     * to 60 s; null: at once. (Kubernetes begins with 10 s.)
     */
    static @Nullable Instant mayFollow(Job job, List<Pod> pods) {
        var success = pods.stream()
                .filter(pod -> succeeded(job, pod))
                .map(JobPods::finished)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        var failures = pods.stream()
                .filter(pod -> PodTemplates.ended(pod) && !succeeded(job, pod))
                .map(JobPods::finished)
                .filter(time -> !time.isBefore(success))
                .sorted()
                .toList();
        if (failures.size() < 2) {
            return null;
        }
        return failures.getLast().plus(Backoff.delay(Duration.ofSeconds(1), LAST_WAIT, failures.size() - 2));
    }

    private static Instant finished(Pod pod) {
        return containers(pod).map(ContainerStatus::getState)
                .filter(Objects::nonNull)
                .map(state -> state.getTerminated())
                .filter(Objects::nonNull)
                .map(terminated -> terminated.getFinishedAt())
                .filter(Objects::nonNull)
                .map(Instant::parse)
                .max(Comparator.naturalOrder())
                .orElseGet(() -> Instant.parse(pod.getMetadata().getCreationTimestamp()));
    }

    private static Stream<ContainerStatus> containers(Pod pod) {
        return pod.getStatus() == null
                ? Stream.empty()
                : Stream.concat(pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream());
    }
}
