package io.claudeflow.swarm.kit.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import org.junit.jupiter.api.Test;

class KubernetesClientsTest {
    @Test
    void anObjectIsReadWithoutItsManagedFields() {
        var pod = KubernetesClients.JSON.unmarshal(
                """
                        {"apiVersion": "v1", "kind": "Pod", "metadata": {"managedFields": [{"manager": "kubectl", "fieldsV1": {"f:spec": {}}}], "name": "a"}}
                        """,
                Pod.class);

        assertEquals(new ObjectMetaBuilder().withName("a").build(), pod.getMetadata());
    }
}
