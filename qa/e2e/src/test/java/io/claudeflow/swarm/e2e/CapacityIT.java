package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A swarm with a small volume and a small heap gets more than fits into them, and is started again. */
@Tag("thorough")
class CapacityIT {
    private static final String TASKS = "/apis/swarm.claudeflow.io/v1alpha1/namespaces/default/swarmtasks";
    private static final String CLUSTER = """
            apiVersion: swarm.claudeflow.io/v1alpha1
            kind: SwarmCluster
            metadata: {name: small}
            spec: {topology: mesh, replicas: 1, hiveMind: {replicas: 1, databaseSize: 32Mi, backupEnabled: true}}
            """;

    @TempDir
    Path folder;

    @Test
    void aFullSwarmRefusesNewTasksAndDoesEverythingElse() throws IOException {
        try (var swarm = up()) {
            var api = new ApiServer(swarm.kubeconfig());
            IntStream.range(0, 28).forEach(n -> createWaiting(api, n));
            awaitReason(swarm, "swarmcluster", "small", "CapacityAvailable", "NearlyFull");
            swarm.bash("swarm status | grep 'NearlyFull.*raise spec.hiveMind.databaseSize'").ok();
            IntStream.range(28, 40).forEach(n -> createWaiting(api, n));
            awaitReason(swarm, "swarmcluster", "small", "Ready", "Full");
            create(api, "late", "{\"environment\": [{\"name\": \"A\", \"value\": \"a\"}], \"unmasked\": [\"A\"], "
                    + "\"task\": \"echo whole #" + "x".repeat(5_000) + "\"}");
            awaitReason(swarm, "swarmtask", "late", "Accepted", "Exhausted");

            swarm.stop();
            swarm.up();

            swarm.bash(
                    """
                            curl -sS -H "Authorization: Bearer $(swarm token)" "$(swarm endpoint hivemind)/v1/tasks" -d '{"task": "true"}' |
                              grep 'ledger is at 10. %.*databaseSize'
                            swarm backup create
                            swarm task cancel waiting-0
                            kubectl wait --for=jsonpath={.status.phase}=Cancelled swarmtask/waiting-0 --timeout=60s
                            kubectl delete --wait=false swarmtask waiting-{1..39}
                            """)
                    .ok();
            awaitReason(swarm, "swarmcluster", "small", "Ready", "AllReady");
            awaitReason(swarm, "swarmtask", "late", "Complete", "Completed");
            var status = swarm.object("swarmtask", "late", "default").path("status");
            assertEquals("whole", status.path("result").asText());
            assertTrue(status.path("warnings").isEmpty(), status::toString);
        }
    }

    /** As strings, the results would take the whole heap in the API server or in either operator. */
    @Test
    void finishedResultsTakeNoHeap() throws IOException {
        int count = 1_750;
        var result = "✓" + "0".repeat(60_000);
        try (var swarm = up()) {
            var api = new ApiServer(swarm.kubeconfig());
            create(api, "first", "{\"task\": \"printf ✓%060000d 0\"}");
            awaitReason(swarm, "swarmtask", "first", "Complete", "Completed");
            var status = api.get(TASKS + "/first").path("status");
            // The others get a copy of its status, which is faster than to run them.
            for (int n = 1; n < count; n++) {
                create(api, "ended-" + n, "{\"task\": \"true\", \"clusterRef\": \"elsewhere\"}");
                var path = TASKS + "/ended-" + n;
                Awaitility.await()
                        .pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(2))
                        .until(() -> api.get(path).has("status"));
                api.send("PUT", path + "/status", ((ObjectNode) api.get(path)).set("status", status).toString());
            }

            swarm.stop();
            swarm.up();

            // The operator writes the final status back for the new generation.
            swarm.bash("""
                    kubectl patch swarmtask first --type=merge -p '{"spec": {"ttlSecondsAfterFinished": 86400}}'
                    kubectl wait --for=jsonpath={.status.observedGeneration}=2 swarmtask/first --timeout=60s
                    """).ok();
            assertEquals(count,
                    swarm.get(TASKS)
                            .path("items")
                            .valueStream()
                            .filter(task -> task.at("/status/result").asText().equals(result))
                            .count());
            swarm.bash("swarm status | grep '" + count + " Completed'").ok();
            swarm.bash("test $(swarm get swarmtasks | grep -c Completed) = " + count).ok();
            swarm.bash("test $(kubectl get swarmtasks --chunk-size=0 | grep -c Completed) = " + count).ok();
        }
    }

    private LocalSwarm up() throws IOException {
        return new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data"), "-Xmx256m", "-Xmn32m")
                .up(Files.writeString(folder.resolve("swarm.yaml"), CLUSTER).toString());
    }

    private static void createWaiting(ApiServer api, int number) {
        create(api, "waiting-" + number,
                "{\"requiredCapabilities\": [\"absent\"], \"task\": \"" + "#".repeat(200_000) + "\"}");
    }

    private static void create(ApiServer api, String name, String spec) {
        api.send("POST", TASKS,
                """
                        {"apiVersion": "swarm.claudeflow.io/v1alpha1", "kind": "SwarmTask", "metadata": {"name": "%s"}, "spec": %s}"""
                        .formatted(name, spec));
    }

    private static void awaitReason(LocalSwarm swarm, String kind, String name, String type, String reason) {
        Awaitility.await(type + " of " + name)
                .untilAsserted(() -> assertEquals(List.of(reason),
                        swarm.object(kind, name, "default")
                                .at("/status/conditions")
                                .valueStream()
                                .filter(condition -> condition.path("type").asText().equals(type))
                                .map(condition -> condition.path("reason").asText())
                                .toList()));
    }
}
