package io.claudeflow.swarm.operator;

import static io.claudeflow.swarm.operator.Said.said;
import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmMemory;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.operator.shared.identity.OperatorVariables;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Both operators on a real API server, with an in-memory memory gateway. */
@EnabledIfEnvironmentVariable(named = KubeFixture.VARIABLE, matches = ".+", disabledReason = KubeFixture.SKIPPED)
@Tag("kube")
@ExtendWith(VertxExtension.class)
class SwarmMemoryIT {
    private static final String SWARM = "notes";

    private Vertx vertx;
    @TempDir
    private Path folder;
    private KubeFixture kube;
    private String namespace;
    private OperatorVerticle clusterOperator;
    private OperatorVerticle operator;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        this.vertx = vertx;
        kube = KubeFixture.get();
        namespace = kube.namespace();
        clusterOperator = kube.start(folder, vertx, "swarm-operator-3", "swarm-system", "swarm-operator",
                KubeFixture.CLUSTER_OPERATOR);
        kube.example("memory-cluster.yaml", namespace);
        var rights = kube.admin.rbac().roleBindings().inNamespace(namespace).withName(SWARM + "-mesh-operator");
        await().until(() -> rights.get() != null);
        operator = startMeshOperator("mesh-1");
    }

    private OperatorVerticle startMeshOperator(String pod) throws Exception {
        var cluster = kube.admin.resources(SwarmCluster.class).inNamespace(namespace).withName(SWARM).get();
        return kube.start(folder, vertx, pod, namespace, SWARM + "-mesh-operator", Map.of(OperatorVariables.ROLE,
                "mesh", MeshVariables.CLUSTER, SWARM, MeshVariables.CLUSTER_UID, cluster.getMetadata().getUid()));
    }

    @AfterEach
    void stop() throws Exception {
        KubeFixture.stop(operator);
        KubeFixture.stop(clusterOperator);
    }

    @Test
    void theMemoryHoldsWhatSwarmMemoriesSay() throws Exception {
        var uid = apply("kept", "{key: a/b, value: one}");
        awaitReady("kept", "False/MemoryUnavailable");
        var memory = FakeMemory.open(vertx);
        awaitReady("kept", "True/Stored");
        assertEquals("one", requireNonNull(memory.entries.get(uid)).entry().value());

        memory.entries.clear();
        var _ = resource("kept").patch(PatchContext.of(PatchType.JSON_MERGE),
                "{\"metadata\": {\"annotations\": {\"touched\": \"yes\"}}}");
        await("what was lost").until(() -> memory.entries.containsKey(uid));

        assertEquals(uid, apply("kept", "{key: a/b, value: two, ttl: 1s}"));
        awaitReady("kept", "False/Expired");
        assertEquals("two", requireNonNull(memory.entries.get(uid)).entry().value());
    }

    @Test
    void theEntryGoesWithItsResource() throws Exception {
        var memory = FakeMemory.open(vertx);
        var seen = apply("seen", "{key: a, value: one}");
        var unseen = apply("unseen", "{key: b, value: two}");
        await().until(() -> memory.entries.size() == 2);
        resource("seen").delete();
        await().until(() -> !memory.entries.containsKey(seen));

        KubeFixture.stop(operator);
        resource("unseen").delete();
        operator = startMeshOperator("mesh-2");
        await().until(() -> !memory.entries.containsKey(unseen));
    }

    /** Applies an object and returns its UID. */
    private String apply(String name, String spec) {
        var yaml = "apiVersion: swarm.claudeflow.io/v1alpha1\nkind: SwarmMemory\nmetadata: {name: %s}\nspec: %s\n";
        return kube.admin.resource(yaml.formatted(name, spec))
                .inNamespace(namespace)
                .serverSideApply()
                .getMetadata()
                .getUid();
    }

    private Resource<SwarmMemory> resource(String name) {
        return kube.admin.resources(SwarmMemory.class).inNamespace(namespace).withName(name);
    }

    private void awaitReady(String name, String ready) {
        await(name + " " + ready).until(() -> {
            var status = resource(name).get().getStatus();
            return status != null && said(status.conditions(), "Ready").equals(ready);
        });
    }
}
