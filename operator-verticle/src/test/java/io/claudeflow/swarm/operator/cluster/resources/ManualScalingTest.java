package io.claudeflow.swarm.operator.cluster.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManualScalingTest {
    private static Deployment deployment(String component, int replicas) {
        return new DeploymentBuilder().withNewMetadata()
                .withName("demo")
                .addToLabels(Labels.COMPONENT, component)
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .endSpec()
                .build();
    }

    /** Without a recorded number, the Deployment is from an older release. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # component    | spec                         | own | recorded | actual | applied | advice
            memory-gateway |                              | 2   | 2        | 5      | 5       |
            memory-gateway |                              | 2   |          | 5      | 5       |
            memory-gateway |                              | 2   | 2        | 0      | 0       |
            memory-gateway |                              | 2   | 0        | 0      | 2       |
            memory-gateway |                              | 2   |          | 0      | 2       |
            memory-gateway | memoryGateway: {replicas: 3} | 3   | 2        | 2      | 3       |
            memory-gateway | memoryGateway: {replicas: 3} | 3   | 3        | 5      | 3       | spec.memoryGateway.replicas
            model-gateway  |                              | 1   | 1        | 4      | 4       |
            model-gateway  |                              | 0   | 0        | 4      | 0       | does not use
            model-gateway  | neural: {replicas: 2}        | 2   | 2        | 4      | 2       | and spec.neural.replicas
            autoscaler     |                              | 1   | 1        | 2      | 1       | No field
            """)
    void whoseNumberCounts(String component, @Nullable String fields, int own, @Nullable String recorded, int present,
            int expected, @Nullable String advice) {
        var spec = new KubernetesSerialization().unmarshal("topology: mesh\n" + Objects.toString(fields, ""),
                SwarmClusterSpec.class);
        var actual = deployment(component, present).edit()
                .editMetadata()
                .withResourceVersion("7")
                .addToAnnotations(Labels.REPLICAS, recorded)
                .endMetadata()
                .build();

        var applied = (Deployment) ManualScaling.toApply(spec, deployment(component, own), actual);

        assertEquals(expected, applied.getSpec().getReplicas());
        assertEquals(expected == present ? "7" : null, applied.getMetadata().getResourceVersion());
        var event = ManualScaling.undone(spec, actual, applied);
        assertTrue(advice == null ? event.isEmpty() : event.orElseThrow().contains(advice), event::toString);
    }
}
