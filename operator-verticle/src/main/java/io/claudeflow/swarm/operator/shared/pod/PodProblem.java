package io.claudeflow.swarm.operator.shared.pod;

import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why a pod does not run or was not created.
 *
 * @param component value of its label {@code component}
 * @param subject kind and name of the pod, or of the object that should create it
 * @param cause in the words of kubectl
 * @param advice what to do
 * @param from before this time it may still resolve by itself
 * @param until from this time on it no longer explains anything
 */
public record PodProblem(String component, String subject, String cause, String advice, Instant from, Instant until) {
    /** Creating volumes and finding nodes takes seconds, during which the scheduler already reports failures. */
    static final Duration SCHEDULING_GRACE_PERIOD = Duration.ofSeconds(15);
    /** Time after which the kubelet resets the restart backoff of a running container. */
    private static final Duration FORGIVEN = Duration.ofMinutes(10);
    public static final String MISSING_AGENT = "If its image does not contain the agent, set spec.agentTemplate.injectAgent: true in the SwarmCluster.";
    private static final int MAX_CHARS = 400;
    private static final String FAILED_CREATE = "FailedCreate";
    private static final Comparator<Event> LATEST = Comparator
            .comparing(event -> Objects.requireNonNullElse(event.getLastTimestamp(), ""));

    private static final Set<String> IMAGE = Set.of("ErrImagePull", "ImagePullBackOff", "InvalidImageName",
            "ErrImageNeverPull", "ImageInspectError", "RegistryUnavailable", "SignatureValidationFailed");
    /** Reasons of waiting containers that are still starting normally. */
    public static final Set<String> UNDER_WAY = Set.of("ContainerCreating", "PodInitializing");

    /**
     * Finds the cause. A pod that is ready, terminating or has ended has none, because another one takes its place.
     *
     * @param claims the claims that it mounts, as far as they are known
     * @param events its Events, as far as they are known
     */
    public static Optional<PodProblem> of(Pod pod, List<PersistentVolumeClaim> claims, List<Event> events) {
        return new Examination(pod, claims, events).result();
    }

    /** Why a StatefulSet cannot create a pod, from its latest Event. */
    public static Optional<PodProblem> of(StatefulSet set, List<Event> events) {
        return events.stream()
                .max(LATEST)
                .filter(event -> lacksPods(set) && FAILED_CREATE.equals(event.getReason()))
                .map(event -> unmade(set, event.getMessage()));
    }

    /** Why a Deployment cannot create a pod, from its condition ReplicaFailure. */
    public static Optional<PodProblem> of(Deployment deployment) {
        return deployment.getStatus() == null
                ? Optional.empty()
                : deployment.getStatus()
                        .getConditions()
                        .stream()
                        .filter(condition -> condition.getType().equals("ReplicaFailure")
                                && condition.getStatus().equals("True"))
                        .findFirst()
                        .map(condition -> unmade(deployment, condition.getMessage()));
    }

    /** Whether pods of the StatefulSet are missing; only Events say why. */
    public static boolean lacksPods(StatefulSet set) {
        var made = set.getStatus() == null ? null : set.getStatus().getReplicas();
        return Objects.requireNonNullElse(made, 0) < Objects.requireNonNullElse(set.getSpec().getReplicas(), 1);
    }

    private static PodProblem unmade(HasMetadata maker, @Nullable String message) {
        var meta = maker.getMetadata();
        return new PodProblem(meta.getLabels().getOrDefault(Labels.COMPONENT, ""),
                maker.getKind() + " " + meta.getName(),
                FAILED_CREATE + said(message), "Change the quota or the policy that it names.", Instant.EPOCH,
                Instant.MAX);
    }

    /** Whether it is an agent's pod with an image of the user, to which nothing is added. Only our own images get a read-only root. */
    public static boolean mayLackAgent(Pod pod) {
        return pod.getSpec() != null && pod.getSpec()
                .getContainers()
                .stream()
                .anyMatch(container -> Labels.AGENT.equals(container.getName()) && container.getCommand().isEmpty()
                        && PodParts.foreignSecurity().equals(container.getSecurityContext()));
    }

    /** Formats a message to follow its reason: on one line, without a full stop. */
    private static String said(@Nullable String message) {
        var line = message == null ? "" : message.strip().replaceAll("\\s+", " ").replaceAll("\\.$", "");
        return line.isEmpty()
                ? ""
                : ": " + (line.length() > MAX_CHARS ? line.substring(0, MAX_CHARS) + "…" : line);
    }

    /** Whether the pod has not started yet: its problem may change without an event. */
    public static boolean waits(Pod pod) {
        return !pod.isMarkedForDeletion() && pod.getStatus() != null && "Pending".equals(pod.getStatus().getPhase());
    }

    /** Whether the problem has to be reported now. */
    public boolean holds(Instant now) {
        return !now.isBefore(from) && now.isBefore(until);
    }

    /** When {@link #holds} changes next; empty: never. */
    public Optional<Instant> next(Instant now) {
        return Stream.of(from, until).filter(time -> time.isAfter(now) && time.isBefore(Instant.MAX)).findFirst();
    }

    /** The complete sentence for a condition's message. */
    public String sentence() {
        return subject + " (component=" + component + "): " + cause + ". " + advice;
    }

    /** The sentence, followed by the first problem of each of these components. */
    public static String explained(String sentence, List<PodProblem> problems, String... components) {
        return Stream.concat(Stream.of(sentence), Stream.of(components)
                .flatMap(component -> problems.stream()
                        .filter(problem -> problem.component.equals(component))
                        .limit(1))
                .map(PodProblem::sentence)).collect(Collectors.joining(" "));
    }

    private record Examination(Pod pod, List<PersistentVolumeClaim> claims, List<Event> events) {
        Optional<PodProblem> result() {
            var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
            if (pod.isMarkedForDeletion() || "Succeeded".equals(phase) || "Failed".equals(phase)
                    || condition("Ready").filter(ready -> "True".equals(ready.getStatus())).isPresent()) {
                return Optional.empty();
            }
            return containers().map(this::container)
                    .flatMap(Optional::stream)
                    .findFirst()
                    .or(this::unscheduled)
                    .or(this::unbound)
                    .or(this::told);
        }

        private Stream<ContainerStatus> containers() {
            return pod.getStatus() == null
                    ? Stream.empty()
                    : Stream.concat(pod.getStatus().getInitContainerStatuses().stream(),
                            pod.getStatus().getContainerStatuses().stream())
                            .filter(container -> !Boolean.TRUE.equals(container.getReady())
                                    && container.getState() != null);
        }

        private Optional<PodProblem> container(ContainerStatus container) {
            var waiting = container.getState().getWaiting();
            var reason = waiting == null || waiting.getReason() == null ? "" : waiting.getReason();
            if (IMAGE.contains(reason)) {
                return found(image(container.getImage(), reason, waiting.getMessage()),
                        reason.equals("ErrImageNeverPull") && container.getImage().startsWith("claudeflow/")
                                ? "Run deploy-hivemind-operator.sh with --rebuild, or with --registry and --push."
                                : "Correct the image's name, or let the nodes reach its registry.",
                        Instant.EPOCH, Instant.MAX);
            }
            if (!reason.isEmpty() && !reason.equals("CrashLoopBackOff") && !UNDER_WAY.contains(reason)) {
                return found(reason + said(waiting.getMessage()),
                        "See kubectl describe pod " + name() + "." + missingAgent(),
                        Instant.EPOCH, Instant.MAX);
            }
            var end = end(container);
            return end == null ? Optional.empty() : ended(container, end, reason.equals("CrashLoopBackOff"));
        }

        /**
         * Image problem. The kubelet alternates between two reasons, the failed pull and the wait before the next one, so both get the same
         * text.
         */
        private static String image(String image, String reason, @Nullable String message) {
            var failed = "ErrImagePull";
            var words = Objects.requireNonNullElse(message, "");
            int at = words.indexOf(failed + ": ");
            var detail = at >= 0
                    ? words.substring(at + failed.length() + 2)
                    : words.startsWith("Back-off pulling image") ? "" : words;
            return (reason.equals(failed) ? "ImagePullBackOff" : reason) + " of " + image + said(detail);
        }

        /** The container's last termination, even if it has been restarted since. */
        private static @Nullable ContainerStateTerminated end(ContainerStatus container) {
            var now = container.getState().getTerminated();
            return now != null || container.getLastState() == null ? now : container.getLastState().getTerminated();
        }

        /** A single termination is not a problem, unless it was for lack of memory: the restart may succeed. */
        private Optional<PodProblem> ended(ContainerStatus container, ContainerStateTerminated end, boolean backOff) {
            var running = container.getState().getRunning();
            var until = running == null || running.getStartedAt() == null
                    ? Instant.MAX
                    : Instant.parse(running.getStartedAt()).plus(FORGIVEN);
            if ("OOMKilled".equals(end.getReason())) {
                return found("OOMKilled: container " + container.getName() + " needs more than " + memory(container),
                        "Give it more memory, or less to keep.", Instant.EPOCH, until);
            }
            if (!backOff && Objects.requireNonNullElse(container.getRestartCount(), 0) < 2) {
                return Optional.empty();
            }
            return found("CrashLoopBackOff: container " + container.getName() + " ends with exit code "
                    + end.getExitCode() + said(end.getMessage()),
                    "See kubectl logs " + name() + " -c " + container.getName() + " --previous." + missingAgent(),
                    Instant.EPOCH, until);
        }

        private String missingAgent() {
            return mayLackAgent(pod) ? " " + MISSING_AGENT : "";
        }

        private String memory(ContainerStatus status) {
            return pod.getSpec()
                    .getContainers()
                    .stream()
                    .filter(container -> container.getName().equals(status.getName())
                            && container.getResources() != null && container.getResources().getLimits() != null)
                    .map(container -> container.getResources().getLimits().get("memory"))
                    .filter(Objects::nonNull)
                    .map(Quantity::toString)
                    .findFirst()
                    .map(limit -> "its limit of " + limit)
                    .orElse("its node has");
        }

        private Optional<PodProblem> unscheduled() {
            return condition("PodScheduled").filter(scheduled -> "False".equals(scheduled.getStatus()))
                    .flatMap(scheduled -> {
                        var claim = claim();
                        var message = Objects.requireNonNullElse(scheduled.getMessage(), "");
                        int aside = message.indexOf(" preemption:");
                        return message.contains("PersistentVolumeClaim") && claim.isPresent()
                                ? claim
                                : found(scheduled.getReason() + said(aside < 0 ? message : message.substring(0, aside)),
                                        "Give the cluster a node that fits, or ask for less.",
                                        created().plus(SCHEDULING_GRACE_PERIOD),
                                        Instant.MAX);
                    });
        }

        /** An unbound claim may delay scheduling without a message in the pod's status. */
        private Optional<PodProblem> unbound() {
            return pod.getSpec().getNodeName() == null ? claim() : Optional.empty();
        }

        private Optional<PodProblem> claim() {
            return claims.stream()
                    .filter(claim -> claim.getStatus() == null || !"Bound".equals(claim.getStatus().getPhase()))
                    .findFirst()
                    .flatMap(claim -> {
                        var its = claim.getMetadata().getName();
                        var type = claim.getSpec().getStorageClassName();
                        return found("PersistentVolumeClaim " + its + " is Pending"
                                + (type == null || type.isEmpty()
                                        ? ", without a StorageClass"
                                        : ", of StorageClass " + type),
                                "See kubectl describe pvc " + its + ".", created().plus(SCHEDULING_GRACE_PERIOD),
                                Instant.MAX);
                    });
        }

        /** The latest failure that the kubelet reported for the pod. */
        private Optional<PodProblem> told() {
            return events.stream()
                    .filter(event -> "Warning".equals(event.getType()) && event.getReason().startsWith("Failed"))
                    .max(LATEST)
                    .flatMap(event -> found(event.getReason() + said(event.getMessage()),
                            "See kubectl describe pod " + name() + ".", created().plus(SCHEDULING_GRACE_PERIOD),
                            Instant.MAX));
        }

        private Optional<PodCondition> condition(String type) {
            return pod.getStatus() == null
                    ? Optional.empty()
                    : pod.getStatus()
                            .getConditions()
                            .stream()
                            .filter(condition -> condition.getType().equals(type))
                            .findFirst();
        }

        private Instant created() {
            return Instant.parse(pod.getMetadata().getCreationTimestamp());
        }

        private String name() {
            return pod.getMetadata().getName();
        }

        private Optional<PodProblem> found(String cause, String advice, Instant from, Instant until) {
            var component = pod.getMetadata().getLabels().getOrDefault(Labels.COMPONENT, "");
            return Optional.of(new PodProblem(component, "Pod " + name(), cause, advice, from, until));
        }
    }
}
