package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same four steps on the clusters of the user guide: their topologies give them to others. */
@Tag("thorough")
class GuideShapesIT {
    private static final List<String> CLUSTERS = List.of("infra-automation", "ml-trainer", "code-analyzer");

    @Test
    void eachShapeGivesTheSameStepsToOthers(@TempDir Path folder) {
        try (var swarm = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data")).up()) {
            for (var cluster : CLUSTERS) {
                swarm.kubectl("create", "namespace", cluster).ok();
                swarm.kubectl("-n", cluster, "apply", "-f", "examples/" + cluster + "-cluster.yaml").ok();
            }
            for (var cluster : CLUSTERS) {
                // Not Ready: one of them has its memory in etcd, which not every machine has.
                swarm.kubectl("-n", cluster, "wait", "--for=condition=AgentsReady", "swarmcluster/" + cluster,
                        "--timeout=2m")
                        .ok();
                swarm.kubectl("-n", cluster, "apply", "-f", "examples/four-steps-task.yaml").ok();
            }
            assertEquals(List.of("planner", "validator", "executor", "monitor"), doers(swarm, "infra-automation"));
            assertEquals(List.of("executor", "executor", "executor", "coordinator"), doers(swarm, "ml-trainer"));
            assertEquals(List.of("coder", "coder", "coder", "coder"), doers(swarm, "code-analyzer"));
        }
    }

    @Test
    void theGuidesEtcdKeepsWhatIsWritten(@TempDir Path folder) {
        assumeTrue(Place.realBinaries().isPresent(), "KUBEBUILDER_ASSETS names no folder with etcd");
        try (var swarm = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data")).up()) {
            swarm.kubectl("create", "namespace", "infra").ok();
            swarm.kubectl("-n", "infra", "apply", "-f", "examples/infra-automation-cluster.yaml").ok();
            assertEquals("eu-west-1", swarm.bash("""
                    kubectl -n infra wait --for=condition=MemoryReady swarmcluster/infra-automation --timeout=2m >&2
                    url=$(swarm endpoint memory -n infra)/v1/memory/terraform/region
                    auth="Authorization: Bearer $(swarm token -n infra)"
                    curl -sS --fail-with-body -H "$auth" -X PUT "$url" -d eu-west-1
                    curl -sS --fail-with-body -H "$auth" "$url"
                    """).ok().out().strip());
        }
    }

    /** The types of the agents that did plan, check, apply and verify. */
    private static List<String> doers(LocalSwarm swarm, String cluster) {
        swarm.kubectl("-n", cluster, "wait", "--for=condition=Complete", "swarmtask/four-steps", "--timeout=2m").ok();
        var subtasks = swarm.object("swarmtask", "four-steps", cluster).path("status").path("subtasks");
        return subtasks.valueStream().map(subtask -> {
            var agent = subtask.path("agents").path(0).asText();
            assertTrue(agent.startsWith(cluster + "-"), subtask::toString);
            return agent.substring(cluster.length() + 1, agent.lastIndexOf('-'));
        }).toList();
    }
}
