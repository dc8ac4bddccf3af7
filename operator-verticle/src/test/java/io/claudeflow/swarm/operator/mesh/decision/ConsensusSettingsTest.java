package io.claudeflow.swarm.operator.mesh.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.api.v1alpha1.consensus.ConsensusSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConsensusSettingsTest {
    @Test
    void anEmptyListOfVotersIsNotTheDefault() {
        assertEquals(Map.of("voters.types", ""), fields("voters: {types: []}"));
        assertEquals(Map.of(), fields("voters: {}"));
    }

    private static Map<String, String> fields(String yaml) {
        return ConsensusSettings.of(new KubernetesSerialization().unmarshal(yaml, ConsensusSpec.class)).fields();
    }
}
