package io.claudeflow.swarm.operator.cluster.upgrade;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.cluster.resources.ClusterObjects;
import io.claudeflow.swarm.operator.cluster.resources.ObservedResources;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the operator applies now, so that the services of a swarm never run two releases.
 *
 * @param mesh      the objects to apply
 * @param trialPods the trial pods that should exist
 * @param condition the stage of the upgrade; empty if the swarm's hive-mind runs this release
 */
public record UpgradePlan(List<HasMetadata> mesh, List<Pod> trialPods, Optional<ConditionState> condition) {
    /** These pods do not restart with a release. A memory without volumes would lose its entries if all its pods stopped. */
    private static final Set<String> UNMARKED = Set.of(Labels.MEMORY, Labels.LLM);

    public UpgradePlan {
        mesh = List.copyOf(mesh);
        trialPods = List.copyOf(trialPods);
    }

    /**
     * Plans the next stage.
     *
     * @param desired     the objects that this release wants; their pod templates get the mark of the release
     * @param pods        the existing pods of the swarm's services, and the trial pods
     * @param fragileTask finds the name of a running task that a pause of the hive-mind would end; asked only just before the restart
     */
    public static UpgradePlan of(SwarmCluster cluster, List<HasMetadata> desired, ObservedResources observed,
            List<Pod> pods, Images images, Supplier<Optional<String>> fragileTask, Instant now) {
        desired.stream()
                .flatMap(ClusterObjects::template)
                .map(PodTemplateSpec::getMetadata)
                .filter(meta -> !UNMARKED.contains(component(meta)))
                .forEach(meta -> meta.getAnnotations().put(Labels.RELEASE, Release.VERSION));
        if (!Release.isCurrent(release(observed))) {
            var trials = TrialPods.desired(cluster, desired, observed, images);
            // Without a mesh operator, the status of a task would say Running forever.
            var obstacle = untried(trials, pods).or(() -> observed.meshOperatorReady()
                    ? fragileTask.get().map(UpgradePlan::waitingFor)
                    : Optional.empty());
            if (obstacle.isPresent()) {
                return new UpgradePlan(
                        desired.stream().filter(object -> ClusterObjects.template(object).findAny().isEmpty()).toList(),
                        trials, obstacle);
            }
        }
        if (pods.stream().noneMatch(pod -> isReplicaOfOtherRelease(pod, now))) {
            return new UpgradePlan(desired, List.of(), Optional.empty());
        }
        return new UpgradePlan(desired.stream().map(UpgradePlan::withoutMeshOperator).toList(), List.of(),
                Optional.of(stage(ConditionCatalog.RESTARTING, "The hive-mind and the services are restarting.")));
    }

    /** The release of the hive-mind's template, or null if that release wrote no mark. A swarm without a hive-mind gets this release. */
    public static @Nullable String release(ObservedResources observed) {
        var hivemind = observed.hivemind();
        return hivemind == null || hivemind.getSpec() == null
                ? Release.VERSION
                : hivemind.getSpec().getTemplate().getMetadata().getAnnotations().get(Labels.RELEASE);
    }

    private static Optional<ConditionState> untried(List<Pod> trials, List<Pod> pods) {
        var images = trials.stream()
                .filter(trial -> !TrialPods.hasSucceeded(trial, pods))
                .map(trial -> trial.getSpec().getContainers().getFirst().getImage())
                .collect(Collectors.joining(", "));
        return images.isEmpty()
                ? Optional.empty()
                : Optional.of(stage(ConditionCatalog.TRYING_IMAGES,
                        "The swarm keeps its present release until these images have started in a pod (component="
                                + Labels.TRIAL + "): " + images + "."));
    }

    private static ConditionState waitingFor(String task) {
        return stage(ConditionCatalog.WAITING_FOR_TASK, "The swarm keeps its present release while SwarmTask " + task
                + " runs, because the task has onLost: never and would fail at the restart.");
    }

    private static ConditionState stage(String reason, String message) {
        return ConditionState.no(ConditionCatalog.UPGRADED, reason, message);
    }

    /** A pod that outlasts its grace period is on a lost node, and must not hold up the upgrade. */
    private static boolean isReplicaOfOtherRelease(Pod pod, Instant now) {
        var meta = pod.getMetadata();
        return component(meta).equals(Labels.HIVEMIND) && !isCurrent(meta)
                && (!pod.isMarkedForDeletion() || now.isBefore(Instant.parse(meta.getDeletionTimestamp())));
    }

    private static HasMetadata withoutMeshOperator(HasMetadata object) {
        return object instanceof Deployment deployment && component(object.getMetadata()).equals(Labels.OPERATOR)
                ? deployment.edit().editSpec().withReplicas(0).endSpec().build()
                : object;
    }

    private static boolean isCurrent(ObjectMeta meta) {
        return Release.isCurrent(meta.getAnnotations().get(Labels.RELEASE));
    }

    static String component(ObjectMeta meta) {
        return meta.getLabels().getOrDefault(Labels.COMPONENT, "");
    }
}
