package io.claudeflow.swarm.operator.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.TestSwarm;
import io.claudeflow.swarm.operator.shared.adapter.kube.Controllers;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DrainingPodReconcilerTest {
    private final TestSwarm swarm = new TestSwarm("{topology: mesh}");
    private final DrainingPodReconciler reconciler = new DrainingPodReconciler();

    @AfterEach
    void close() {
        swarm.close();
    }

    private Pod pod(String component) {
        return swarm.client.resource(new PodBuilder().withNewMetadata()
                .withName(component)
                .withNamespace(swarm.namespace)
                .withLabels(Labels.member(swarm.id.cluster(), component))
                .endMetadata()
                .withNewSpec()
                .withNodeName("node")
                .withServiceAccountName(swarm.id.names().agentAccount())
                .withTerminationGracePeriodSeconds(626L)
                .addNewContainer()
                .withName(component)
                .withImage("image")
                .endContainer()
                .endSpec()
                .build()).create();
    }

    @Test
    void aGatewayMayFinishItsCallsUntilItsNamespaceIsDeleted() {
        var gateway = pod(Labels.MODEL_GATEWAY);
        assertTrue(swarm.reconcile(reconciler, gateway).getScheduleDelay().isEmpty());

        swarm.client.resource(gateway).delete();
        assertTrue(swarm.reconcile(reconciler, gateway).getScheduleDelay().isPresent());
        assertEquals(626, swarm.now(gateway).getMetadata().getDeletionGracePeriodSeconds());
        assertEquals(List.of(), swarm.client.configMaps().inNamespace(swarm.namespace).list().getItems());

        swarm.client.namespaces().withName(swarm.namespace).delete();
        swarm.reconcile(reconciler, gateway);
        assertNull(swarm.now(gateway));
    }

    @Test
    void theControllerRemovesOnlyGateways() {
        var gateway = pod(Labels.MODEL_GATEWAY);
        var hivemind = pod(Labels.HIVEMIND);
        var controllers = new Controllers(swarm.client, "test", swarm.namespace, swarm.threads, _ -> {})
                .add(reconciler);
        controllers.start();
        try {
            swarm.client.namespaces().withName(swarm.namespace).delete();
            swarm.client.resource(hivemind).delete();
            swarm.client.resource(gateway).delete();

            await().until(() -> swarm.now(gateway) == null);
        } finally {
            controllers.stop();
        }
        assertNotNull(swarm.now(hivemind));
    }
}
