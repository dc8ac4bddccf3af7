package io.claudeflow.swarm.client.task;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.release.Release;
import org.junit.jupiter.api.Test;

class ClustersTest {
    private static KubeObject cluster(String phase, String release) {
        var json = JsonNodeFactory.instance.objectNode();
        json.putObject("metadata").put("name", "lab");
        json.putObject("status").put("phase", phase).put("release", release);
        return new KubeObject(json);
    }

    @Test
    void aNewSwarmAndOneOfThisReleaseAreAccepted() {
        assertTrue(Clusters.runsThisRelease(cluster("", "")));
        assertTrue(Clusters.runsThisRelease(cluster("Ready", Release.VERSION)));
    }

    @Test
    void aSwarmWithAnotherMarkOrWithoutOneIsRefused() {
        assertFalse(Clusters.runsThisRelease(cluster("Ready", "")));
        var refusal = assertThrows(SwarmException.class, () -> Clusters.requireThisRelease(cluster("Ready", "0.0.1")));
        assertTrue(String.valueOf(refusal.getMessage()).contains("SwarmCluster lab runs release 0.0.1;"));
    }
}
