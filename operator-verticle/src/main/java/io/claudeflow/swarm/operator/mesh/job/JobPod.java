package io.claudeflow.swarm.operator.mesh.job;

import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the pod of a Job. A webhook may have added containers in any position, which never end or end with an error of their own. So the step's
 * container is found by its name, and its end decides.
 */
record JobPod(Pod pod) {
    static final String RUNNING = "Running";
    static final String SUCCEEDED = "Succeeded";
    static final String FAILED = "Failed";
    /** The end of a container has the time of its node, and a deletion or an eviction that of the control plane. */
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(10);

    /** The phase that the pod would have without added containers. */
    String phase() {
        var own = own().orElse(null);
        if (own == null || stopped()) {
            return podPhase();
        }
        if (own.getTerminated() != null) {
            return Integer.valueOf(0).equals(own.getTerminated().getExitCode()) ? SUCCEEDED : FAILED;
        }
        // A pod is Pending while an added container cannot start, although the script runs.
        return own.getRunning() != null && !allEnded() ? RUNNING : podPhase();
    }

    /** Whether the step's container has ended, or will never run. */
    boolean ended() {
        return phase().equals(SUCCEEDED) || phase().equals(FAILED);
    }

    /** Whether the added containers have ended too. */
    boolean allEnded() {
        return podPhase().equals(SUCCEEDED) || podPhase().equals(FAILED);
    }

    /** Whether the step's container has started, and so has a log. */
    boolean started() {
        return own().filter(state -> state.getRunning() != null || state.getTerminated() != null).isPresent();
    }

    /** Whether an agent runs the step, which reports the result and stores the log by itself. */
    boolean hasAgent() {
        return pod.getSpec()
                .getContainers()
                .stream()
                .filter(container -> Labels.JOB.equals(container.getName()))
                .flatMap(container -> container.getEnv().stream())
                .anyMatch(variable -> AgentVariables.ONCE.equals(variable.getName()));
    }

    /** The end of the step's container, or else that of the init container which has kept it from starting. */
    @Nullable
    ContainerStateTerminated end() {
        return own().map(ContainerState::getTerminated)
                .or(() -> states(withoutSidecars()).map(ContainerState::getTerminated)
                        .filter(end -> end != null && !Integer.valueOf(0).equals(end.getExitCode()))
                        .findFirst())
                .orElse(null);
    }

    /** When the step's container has ended, by the clock of its node. */
    Optional<Instant> finished() {
        return own().map(ContainerState::getTerminated)
                .map(ContainerStateTerminated::getFinishedAt)
                .map(Instant::parse);
    }

    /** Why the step's container and the init containers wait. */
    Stream<ContainerStateWaiting> waiting() {
        return Stream.concat(states(status().getInitContainerStatuses().stream()), own().stream())
                .map(ContainerState::getWaiting)
                .filter(Objects::nonNull);
    }

    /**
     * Whether Kubernetes has stopped the step's container. A script that exits with 0 on SIGTERM has not succeeded then. A stop that comes after
     * its end concerns only the added containers.
     */
    private boolean stopped() {
        var finished = finished().orElse(null);
        var removals = removals().toList();
        var reason = status().getReason();
        if (finished == null) {
            return !removals.isEmpty() || reason != null;
        }
        return pastDeadline(finished) || removals.stream().anyMatch(at -> at.isBefore(finished.plus(CLOCK_SKEW)))
                || reason != null && !reason.equals("DeadlineExceeded") && removals.isEmpty();
    }

    /** When the pod's deletion was requested, and when it became the target of a disruption. */
    private Stream<Instant> removals() {
        var meta = pod.getMetadata();
        var deletion = Stream.ofNullable(meta.getDeletionTimestamp())
                .map(due -> Instant.parse(due)
                        .minusSeconds(Objects.requireNonNullElse(meta.getDeletionGracePeriodSeconds(), 0L)));
        var disruption = status().getConditions()
                .stream()
                .filter(condition -> "DisruptionTarget".equals(condition.getType())
                        && "True".equals(condition.getStatus()))
                .map(condition -> condition.getLastTransitionTime() == null
                        ? Instant.EPOCH
                        : Instant.parse(condition.getLastTransitionTime()));
        return Stream.concat(deletion, disruption);
    }

    /** The kubelet names the deadline as the reason only after the last container has ended. */
    private boolean pastDeadline(Instant finished) {
        var seconds = pod.getSpec() == null ? null : pod.getSpec().getActiveDeadlineSeconds();
        return seconds != null && status().getStartTime() != null
                && !finished.isBefore(Instant.parse(status().getStartTime()).plusSeconds(seconds));
    }

    private Optional<ContainerState> own() {
        return status().getContainerStatuses()
                .stream()
                .filter(container -> Labels.JOB.equals(container.getName()))
                .findFirst()
                .map(ContainerStatus::getState);
    }

    /** The init containers but for native sidecars, which the kubelet kills at the end, so that their exit codes say nothing about the step. */
    private Stream<ContainerStatus> withoutSidecars() {
        var sidecars = Stream.ofNullable(pod.getSpec())
                .flatMap(spec -> spec.getInitContainers().stream())
                .filter(container -> "Always".equals(container.getRestartPolicy()))
                .map(Container::getName)
                .toList();
        return status().getInitContainerStatuses()
                .stream()
                .filter(container -> !sidecars.contains(container.getName()));
    }

    private static Stream<ContainerState> states(Stream<ContainerStatus> containers) {
        return containers.map(ContainerStatus::getState).filter(Objects::nonNull);
    }

    private String podPhase() {
        return Objects.requireNonNullElse(status().getPhase(), "");
    }

    private PodStatus status() {
        return Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
    }
}
