package io.claudeflow.swarm.operator.cluster.rollout;

import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.shared.pod.PodProblem;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the pods of a StatefulSet that are replaced next after its template has changed (ADR 17). A ready pod is replaced only while all other pods
 * are ready, except that the pods of another release are all replaced at once.
 * Separate rules apply to pods that are not ready, because they may need the new template to become ready. The first container of the
 * template is the server; a webhook may have put others before it.
 */
public final class OutdatedPods {
    /** The update strategy with which Kubernetes leaves the replacement of pods to the operator. */
    public static final String ON_DELETE = "OnDelete";

    private static final String REVISION_LABEL = "controller-revision-hash";
    /** The number of restarts after which a container is not expected to recover. */
    private static final int CRASH_LOOP_RESTARTS = 3;

    private OutdatedPods() {}

    /** Whether the operator replaces the pods of this StatefulSet, rather than Kubernetes. */
    public static boolean leftToOperator(StatefulSet set) {
        var strategy = set.getSpec().getUpdateStrategy();
        return strategy != null && ON_DELETE.equals(strategy.getType());
    }

    /** Whether one of the pods still has to be replaced. */
    public static boolean remain(StatefulSet set, List<Pod> pods) {
        return !holdsOnlyCopy(set) && members(set, pods).stream().anyMatch(pod -> outdated(set, pod));
    }

    /** Whether the set's pod is outdated, and stays because its entries would be lost with it. */
    public static boolean heldBack(StatefulSet set) {
        var status = set.getStatus();
        return status != null && holdsOnlyCopy(set) && Objects.requireNonNullElse(status.getReadyReplicas(), 0) > 0
                && Objects.requireNonNullElse(status.getUpdatedReplicas(), 0) == 0;
    }

    /** Whether the set has one pod and no volume. That pod is replaced only if its server does not run. */
    private static boolean holdsOnlyCopy(StatefulSet set) {
        return leftToOperator(set) && replicas(set) == 1 && set.getSpec().getVolumeClaimTemplates().isEmpty();
    }

    /**
     * Returns the pods to delete now.
     *
     * @param pods the existing pods, which may include those of other StatefulSets
     * @param stuckBefore a pod that became unready before this time counts as stuck, and the rollout no longer waits for it
     */
    public static List<Pod> next(StatefulSet set, List<Pod> pods, Instant stuckBefore) {
        var members = members(set, pods);
        var ofOtherRelease = members.stream().filter(pod -> outdated(set, pod) && ofOtherRelease(set, pod)).toList();
        if (!ofOtherRelease.isEmpty()) {
            return ofOtherRelease;
        }
        var notRunning = members.stream()
                .filter(pod -> neverRan(set, pod)
                        || outdated(set, pod) && server(set, pod).anyMatch(OutdatedPods::isCrashLooping))
                .toList();
        if (!notRunning.isEmpty() || !leftToOperator(set) || holdsOnlyCopy(set)) {
            return notRunning;
        }
        if (members.size() < replicas(set) || members.stream().anyMatch(Pod::isMarkedForDeletion)) {
            return List.of();
        }
        var highestOutdated = members.stream().filter(pod -> outdated(set, pod)).findFirst();
        var unready = members.stream().filter(pod -> !ready(pod)).toList();
        return (unready.isEmpty() || unready.equals(highestOutdated.stream().toList())
                ? highestOutdated
                : chooseStuckPod(set, unready, stuckBefore)).stream().toList();
    }

    /**
     * Chooses one outdated pod among the unready ones, if none of them is expected to become ready. Without volumes, the chosen pod loses its entries.
     * So if several pods are unready, all of them must then still be running their server with the entries from before the update.
     */
    private static Optional<Pod> chooseStuckPod(StatefulSet set, List<Pod> unready, Instant stuckBefore) {
        boolean noneWillRecover = unready.stream()
                .allMatch(pod -> isCrashLooping(pod) || unreadySince(pod).isBefore(stuckBefore));
        boolean losesNoData = unready.size() == 1 || !set.getSpec().getVolumeClaimTemplates().isEmpty()
                || unready.stream()
                        .allMatch(pod -> outdated(set, pod)
                                && server(set, pod).anyMatch(server -> Boolean.TRUE.equals(server.getReady())));
        var candidates = unready.stream().filter(pod -> noneWillRecover && losesNoData && outdated(set, pod));
        // A pod that is unready without crashing may have started with no entries, and this is most likely for the youngest pod.
        return unready.stream().allMatch(OutdatedPods::isCrashLooping)
                ? candidates.findFirst()
                : candidates.max(Comparator.comparing(OutdatedPods::created));
    }

    /**
     * Whether the pod has an outdated template and cannot start, for lack of a node, an image or a Secret, so that it can be replaced at
     * once without losing anything.
     */
    static boolean neverRan(StatefulSet set, Pod pod) {
        return outdated(set, pod)
                && (condition(pod, "PodScheduled").anyMatch(scheduled -> "False".equals(scheduled.getStatus()))
                        || templateContainers(set, pod).anyMatch(container -> restarts(container) == 0
                                && waitingReason(container)
                                        .anyMatch(reason -> !PodProblem.UNDER_WAY.contains(reason))));
    }

    /** Returns the existing pods whose ordinal is below the replica count of the StatefulSet, from the highest ordinal down. */
    private static List<Pod> members(StatefulSet set, List<Pod> pods) {
        return IntStream.range(0, replicas(set))
                .mapToObj(ordinal -> set.getMetadata().getName() + "-" + ordinal)
                .flatMap(name -> pods.stream().filter(pod -> pod.getMetadata().getName().equals(name)))
                .toList()
                .reversed();
    }

    private static int replicas(StatefulSet set) {
        return Objects.requireNonNullElse(set.getSpec().getReplicas(), 1);
    }

    /** Whether the pod has an older revision. This is false until the StatefulSet's controller has reported the revision of the current template. */
    private static boolean outdated(StatefulSet set, Pod pod) {
        var status = set.getStatus();
        return status != null && status.getUpdateRevision() != null && !pod.isMarkedForDeletion()
                && Objects.equals(status.getObservedGeneration(), set.getMetadata().getGeneration())
                && !status.getUpdateRevision().equals(pod.getMetadata().getLabels().get(REVISION_LABEL));
    }

    /** Whether the template has the mark of a release that the pod lacks. The template of the memory has no mark, so its pods always roll. */
    private static boolean ofOtherRelease(StatefulSet set, Pod pod) {
        var template = set.getSpec().getTemplate().getMetadata();
        var release = template == null ? null : template.getAnnotations().get(Labels.RELEASE);
        return release != null && !release.equals(pod.getMetadata().getAnnotations().get(Labels.RELEASE));
    }

    private static boolean ready(Pod pod) {
        return condition(pod, "Ready").anyMatch(ready -> "True".equals(ready.getStatus()));
    }

    private static Instant unreadySince(Pod pod) {
        return condition(pod, "Ready").flatMap(ready -> Stream.ofNullable(ready.getLastTransitionTime()))
                .map(Instant::parse)
                .findFirst()
                .orElseGet(() -> created(pod));
    }

    private static Instant created(Pod pod) {
        return Instant.parse(pod.getMetadata().getCreationTimestamp());
    }

    private static Stream<PodCondition> condition(Pod pod, String type) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> condition.getType().equals(type));
    }

    private static boolean isCrashLooping(Pod pod) {
        return statuses(pod).anyMatch(OutdatedPods::isCrashLooping);
    }

    private static boolean isCrashLooping(ContainerStatus container) {
        return restarts(container) >= CRASH_LOOP_RESTARTS
                && waitingReason(container).anyMatch("CrashLoopBackOff"::equals);
    }

    private static int restarts(ContainerStatus container) {
        return Objects.requireNonNullElse(container.getRestartCount(), 0);
    }

    private static Stream<String> waitingReason(ContainerStatus container) {
        var waiting = container.getState() == null ? null : container.getState().getWaiting();
        return waiting == null ? Stream.empty() : Stream.ofNullable(waiting.getReason());
    }

    private static Stream<ContainerStatus> server(StatefulSet set, Pod pod) {
        var server = set.getSpec().getTemplate().getSpec().getContainers().getFirst().getName();
        return statuses(pod).filter(container -> container.getName().equals(server));
    }

    /**
     * Returns the statuses of the template's containers. Injected containers are ignored, because the server runs and holds entries even if one of them
     * cannot start.
     */
    private static Stream<ContainerStatus> templateContainers(StatefulSet set, Pod pod) {
        var templateNames = set.getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .stream()
                .map(Container::getName)
                .toList();
        return statuses(pod).filter(container -> templateNames.contains(container.getName()));
    }

    private static Stream<ContainerStatus> statuses(Pod pod) {
        return Stream.ofNullable(pod.getStatus()).flatMap(status -> status.getContainerStatuses().stream());
    }
}
