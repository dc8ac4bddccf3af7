package io.claudeflow.swarm.operator;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The operator replaces the pods of a group; the test acts as the StatefulSet's controller and as the kubelet. */
@EnabledIfEnvironmentVariable(named = KubeFixture.VARIABLE, matches = ".+", disabledReason = KubeFixture.SKIPPED)
@ExtendWith(VertxExtension.class)
class RolloutIT {
    private final KubeFixture kube = KubeFixture.get();
    private final KubernetesClient admin = kube.admin;
    private final String namespace = kube.namespace();
    private final Resource<StatefulSet> set = admin.apps()
            .statefulSets()
            .inNamespace(namespace)
            .withName("notes-memory");

    private int agents = 1;

    @Test
    void aResizedMemoryKeepsItsReadyCopyUntilTheOtherOneIsReady(Vertx vertx, @TempDir Path folder) throws Exception {
        var operator = kube.start(folder, vertx, "swarm-operator-5", "swarm-system", "swarm-operator",
                KubeFixture.CLUSTER_OPERATOR);
        try {
            resize("512Mi");
            await().until(() -> set.get() != null);
            pod(0, "old", false);
            pod(1, "old", true);
            // The strategy with which older releases created their StatefulSets.
            set.patch(PatchContext.of(PatchType.JSON_MERGE), """
                    {"spec": {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}}}""");

            resize("600Mi");
            await().until(() -> set.get().getSpec().getTemplate().toString().contains(String.valueOf(600L << 20))
                    && set.get().getSpec().getUpdateStrategy().getType().equals("OnDelete"));
            set.editStatus(there -> there.edit()
                    .withNewStatus()
                    .withReplicas(2)
                    .withObservedGeneration(there.getMetadata().getGeneration())
                    .withUpdateRevision("new")
                    .endStatus()
                    .build());
            reconciled();
            assertEquals(List.of("notes-memory-0", "notes-memory-1"), pods());

            ready(0, true);
            await().until(this::pods, List.of("notes-memory-0")::equals);
            pod(1, "new", false);
            reconciled();
            assertEquals(List.of("notes-memory-0", "notes-memory-1"), pods());

            ready(1, true);
            await().until(this::pods, List.of("notes-memory-1")::equals);
        } finally {
            KubeFixture.stop(operator);
        }
    }

    /** The profile asks for more memory than a server of this size may use, which the API server would refuse. */
    private void resize(String size) {
        admin.resource("""
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmCluster
                metadata: {name: notes}
                spec: {topology: mesh, replicas: 1, resourceProfile: production, memory: {replication: 2, size: %s}}
                """.formatted(size)).inNamespace(namespace).serverSideApply();
    }

    /** Returns when the operator has reconciled the swarm once more, after a change that does not concern the memory. */
    private void reconciled() {
        var cluster = admin.resources(SwarmCluster.class).inNamespace(namespace).withName("notes");
        long generation = cluster.patch(PatchContext.of(PatchType.JSON_MERGE),
                "{\"spec\": {\"replicas\": " + ++agents + "}}")
                .getMetadata()
                .getGeneration();
        await().until(() -> cluster.get().getStatus() != null
                && Long.valueOf(generation).equals(cluster.get().getStatus().observedGeneration()));
    }

    /** Creates a pod without a node, which is gone as soon as it is deleted. */
    private void pod(int ordinal, String revision, boolean ready) {
        admin.resource(new PodBuilder().withNewMetadata()
                .withName("notes-memory-" + ordinal)
                .withNamespace(namespace)
                .withLabels(Labels.member("notes", Labels.MEMORY))
                .addToLabels("controller-revision-hash", revision)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("memory")
                .withImage("redis:0")
                .endContainer()
                .endSpec()
                .build()).create();
        ready(ordinal, ready);
    }

    private void ready(int ordinal, boolean ready) {
        admin.pods()
                .inNamespace(namespace)
                .withName("notes-memory-" + ordinal)
                .editStatus(there -> there.edit()
                        .editOrNewStatus()
                        .withConditions(
                                new PodConditionBuilder().withType("Ready")
                                        .withStatus(ready ? "True" : "False")
                                        .build())
                        .endStatus()
                        .build());
    }

    private List<String> pods() {
        return admin.pods()
                .inNamespace(namespace)
                .list()
                .getItems()
                .stream()
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }
}
