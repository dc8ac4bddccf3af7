package io.claudeflow.swarm.operator.mesh.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.operator.Golden;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Golden tests for a SwarmAgent: its desired Pod, the next action and its status, with and without an existing Pod and connection. */
public class AgentPodTest {
    private static final SwarmClusterSpec PLAIN = KubernetesClients.JSON.unmarshal("{\"topology\": \"mesh\"}",
            SwarmClusterSpec.class);
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    /** The pod of an agent in that swarm. */
    public static Pod podIn(SwarmClusterSpec cluster) {
        var agent = KubernetesClients.JSON.unmarshal("metadata: {name: a, uid: u}\nspec: {type: coder}",
                SwarmAgent.class);
        return AgentPod.desired(agent, Golden.SWARM, Golden.IMAGES, cluster);
    }

    @Test
    void onlyOtherModelsForTextRecognitionChangeThePod() {
        var builtIn = podWithModels("");
        var declared = podWithModels("{name: reader, type: text-recognition, path: /greek.onnx}");

        assertEquals(builtIn, podWithModels("{name: demand, type: prediction, path: /demand.onnx}, {name: untyped}"));
        assertNotEquals(builtIn, declared);
        assertNotEquals(declared, podWithModels("{name: reader, type: text-recognition, path: /arabic.onnx}"));
    }

    private static Pod podWithModels(String models) {
        return podIn(KubernetesClients.JSON.unmarshal("topology: mesh\nneural: {models: [" + models + "]}",
                SwarmClusterSpec.class));
    }

    @TestFactory
    Stream<DynamicTest> desired() {
        return Golden.cases("agent", in -> {
            var agent = Golden.one(in, SwarmAgent.class);
            var desired = AgentPod.desired(agent, Golden.SWARM, Golden.IMAGES,
                    Golden.all(in, SwarmCluster.class).stream().findFirst().map(SwarmCluster::getSpec).orElse(PLAIN));
            var step = PodAction.of(agent, desired, Golden.all(in, Pod.class).stream().findFirst().orElse(null));
            boolean connected = "yes".equals(agent.getMetadata().getAnnotations().get("connected"));
            var status = AgentStatus.of(agent, Golden.SWARM, step, null,
                    new AgentStatus.Seen(connected, false, 0, Optional.empty(), Optional.empty()), NOW);
            return List.of(desired, new TreeMap<>(Map.of("step", step.getClass().getSimpleName(), "declared",
                    AgentDeclarations.of(agent, "pod-uid").toString())), status);
        });
    }
}
