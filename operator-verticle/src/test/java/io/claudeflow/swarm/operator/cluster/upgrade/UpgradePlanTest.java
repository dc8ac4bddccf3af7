package io.claudeflow.swarm.operator.cluster.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.Golden;
import io.claudeflow.swarm.operator.cluster.resources.ClusterObjects;
import io.claudeflow.swarm.operator.cluster.resources.ClusterObjectsTest;
import io.claudeflow.swarm.operator.cluster.resources.MeshOperators;
import io.claudeflow.swarm.operator.cluster.resources.ObservedResources;
import io.claudeflow.swarm.operator.cluster.rollout.OutdatedPods;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The example swarm runs a release that wrote no marks, and whose hive-mind has another image. */
class UpgradePlanTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    private final SwarmCluster cluster = Golden
            .one(Golden.read(Path.of("src/test/resources/golden/cluster/research-swarm/in.yaml")), SwarmCluster.class);
    private ObservedResources observed = ClusterObjectsTest.observed(desired());
    private final List<Pod> pods = new ArrayList<>(oldPods(Labels.HIVEMIND));
    private Optional<String> fragileTask = Optional.empty();

    UpgradePlanTest() throws IOException {
        Objects.requireNonNull(observed.hivemind())
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .setImage("hivemind:0");
        Objects.requireNonNull(observed.operator())
                .setStatus(new DeploymentStatusBuilder().withReadyReplicas(1).build());
    }

    @Test
    void noWorkloadChangesUntilEachNewImageHasStarted() {
        var first = plan();
        assertEquals(List.of("agent:1", "hivemind:1"),
                first.trialPods().stream().map(pod -> pod.getSpec().getContainers().getFirst().getImage()).toList());

        pods.add(ended(first.trialPods().getFirst(), 0));
        pods.add(ended(first.trialPods().getLast(), 1));
        var second = plan();

        assertEquals("TryingImages", reason(second));
        assertTrue(second.condition().orElseThrow().message().endsWith("): hivemind:1."));
        assertEquals(List.of(), second.mesh().stream().flatMap(ClusterObjects::template).toList());
        assertEquals(List.of(), TrialPods.obsolete(second.trialPods(), pods));
    }

    @Test
    void aTaskThatMustNotRunTwicePostponesTheRestart() {
        passTrials();
        fragileTask = Optional.of("payment");

        assertEquals("WaitingForTask", reason(plan()));
        assertEquals(List.of(), plan().mesh().stream().flatMap(ClusterObjects::template).toList());
    }

    @Test
    void theMeshOperatorHasNoPodUntilTheOldReplicasAreGone() {
        passTrials();

        var restart = plan();
        observed = ClusterObjectsTest.observed(restart.mesh());
        assertEquals("Restarting", reason(restart));
        assertEquals(0, meshOperators(restart));
        assertEquals(2, TrialPods.obsolete(restart.trialPods(), pods).size());

        pods.forEach(pod -> pod.getMetadata().setDeletionTimestamp(NOW.plusSeconds(1).toString()));
        assertEquals(0, meshOperators(plan()));

        pods.forEach(pod -> pod.getMetadata().setDeletionTimestamp(NOW.toString()));
        assertEquals(1, meshOperators(plan()), "pods that outlast their grace period are not awaited");
        assertEquals(Optional.empty(), plan().condition());
    }

    @Test
    void theReplicasAreReplacedTogetherAndTheCopiesOfTheMemoryOneByOne() {
        passTrials();
        var applied = ClusterObjectsTest.observed(plan().mesh());

        assertEquals(3, replaced(Objects.requireNonNull(applied.hivemind()), oldPods(Labels.HIVEMIND)));
        assertEquals(1, replaced(Objects.requireNonNull(applied.memory()), oldPods(Labels.MEMORY)));
    }

    @Test
    void aChangeWithinOneReleaseRolls() {
        passTrials();
        var hivemind = Objects.requireNonNull(ClusterObjectsTest.observed(plan().mesh()).hivemind());
        var replicas = oldPods(Labels.HIVEMIND);
        replicas.forEach(pod -> pod.getMetadata()
                .setAnnotations(hivemind.getSpec().getTemplate().getMetadata().getAnnotations()));

        assertEquals(1, replaced(hivemind, replicas));
    }

    @Test
    void aNewSwarmNeedsNoTrial() {
        observed = ObservedResources.NOTHING;
        pods.clear();

        assertEquals(Optional.empty(), plan().condition());
        assertEquals(desired().size(), plan().mesh().size());
    }

    private List<HasMetadata> desired() {
        return ClusterObjects.desired(cluster, ObservedResources.NOTHING, Golden.IMAGES, new MeshOperators(1, null))
                .mesh();
    }

    private UpgradePlan plan() {
        return UpgradePlan.of(cluster, desired(), observed, pods, Golden.IMAGES, () -> fragileTask, NOW);
    }

    private void passTrials() {
        plan().trialPods().forEach(trial -> pods.add(ended(trial, 0)));
    }

    private static String reason(UpgradePlan plan) {
        return plan.condition().map(ConditionState::reason).orElseThrow();
    }

    private static int meshOperators(UpgradePlan plan) {
        return Objects.requireNonNull(ClusterObjectsTest.observed(plan.mesh()).operator()).getSpec().getReplicas();
    }

    private static int replaced(StatefulSet set, List<Pod> pods) {
        set.setStatus(new StatefulSetStatusBuilder().withUpdateRevision("new").build());
        return OutdatedPods.next(set, pods, Instant.MIN).size();
    }

    private static Pod ended(Pod trial, int exitCode) {
        trial.setStatus(Serialization.unmarshal(
                "containerStatuses: [{name: trial, state: {terminated: {exitCode: %d}}}]".formatted(exitCode),
                PodStatus.class));
        return trial;
    }

    private static List<Pod> oldPods(String component) {
        return IntStream.range(0, 3).mapToObj(ordinal -> Serialization.unmarshal("""
                metadata: {name: research-swarm-%1$s-%2$d, labels: {component: %1$s, controller-revision-hash: old}}
                status: {conditions: [{type: Ready, status: 'True'}]}
                """.formatted(component, ordinal), Pod.class)).toList();
    }
}
