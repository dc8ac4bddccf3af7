package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.function.IntConsumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A namespace with the largest permitted number of agents and a long history of SwarmTasks: both operators and three replicas of the hive-mind,
 * each a process with the usual timeouts. One agent runs; the pods of the others wait for a node.
 */
@EnabledIfSystemProperty(named = "large.tasks", matches = "\\d+", disabledReason = "-Dlarge.tasks names no number of SwarmTasks (CONTRIBUTING.md)")
@Isolated("needs the whole machine")
class LargeSwarmIT {
    private static final int TASKS = Integer.getInteger("large.tasks", 0);
    private static final int AGENTS = TASKS / 20;
    private static final int CONNECTIONS = 8;
    private static final String OBJECTS = "/apis/swarm.claudeflow.io/v1alpha1/namespaces/default/";

    @Test
    void theLedgerKeepsItsLeaderWhenTheMeshOperatorRestarts(@TempDir Path folder) throws IOException {
        var cluster = Files.writeString(folder.resolve("swarm.yaml"),
                """
                        apiVersion: swarm.claudeflow.io/v1alpha1
                        kind: SwarmCluster
                        metadata: {name: large}
                        spec: {topology: mesh, replicas: 1, hiveMind: {replicas: 3}, componentPods: {operator: {resources: {limits: {memory: 4Gi}}}}}
                        """);
        try (var swarm = new LocalSwarm(new Place("embedded", "process"), folder.resolve("data"), "-Xmx10g", "-Xms6g")
                .up(cluster.toString())) {
            var api = new ApiServer(swarm.kubeconfig());
            var hivemind = MeshPods.of(swarm, "component=hivemind");
            var ended = run(api, "first").path("status");

            // Without operators, nobody runs the tasks that are to be history.
            swarm.bash(
                    """
                            stop() { kubectl -n $1 scale deployment/$2 --replicas=0; kubectl -n $1 set resources deployment/$2 --limits=memory=4Gi; }
                            stop swarm-system swarm-operator
                            while kubectl -n swarm-system get pods -o name | grep -q .; do sleep 1; done
                            stop default large-operator
                            while kubectl get pods -l component=operator -o name | grep -q .; do sleep 1; done
                            """)
                    .ok();
            create("SwarmTasks", TASKS, n -> {
                var task = (ObjectNode) submit(api, "ended-" + n);
                api.send("PUT", OBJECTS + "swarmtasks/ended-" + n + "/status", task.set("status", ended).toString());
            });
            create("SwarmAgents", AGENTS - 1,
                    n -> api.send("POST", OBJECTS + "swarmagents",
                            """
                                    {"apiVersion": "swarm.claudeflow.io/v1alpha1", "kind": "SwarmAgent", "metadata": {"name": "waiting-%d"},
                                     "spec": {"type": "coder", "nodeSelector": {"pool": "later"}}}"""
                                    .formatted(n)));
            swarm.kubectl("-n", "swarm-system", "scale", "deployment/swarm-operator", "--replicas=1").ok();
            await("all agents in the ledger", () -> hivemind.sum("swarm_agents_total") == AGENTS);
            run(api, "before");

            long term = awaitTerm(hivemind);
            MeshPods.of(swarm, "component=operator").pods().getFirst().kill();
            run(api, "after");
            assertEquals(term, awaitTerm(hivemind), "another leader");
            await("all agents still in the ledger", () -> hivemind.sum("swarm_agents_total") == AGENTS);
        }
    }

    private static long awaitTerm(MeshPods hivemind) {
        return Awaitility.await("a leader").until(() -> hivemind.sum("swarm_hivemind_leader_term"), term -> term > 0);
    }

    private static JsonNode submit(ApiServer api, String name) {
        return api.send("POST", OBJECTS + "swarmtasks", """
                {"apiVersion": "swarm.claudeflow.io/v1alpha1", "kind": "SwarmTask", "metadata": {"name": "%s"},
                 "spec": {"task": "echo done"}}""".formatted(name));
    }

    /** Returns the task when it has completed. */
    private static JsonNode run(ApiServer api, String name) {
        var path = OBJECTS + "swarmtasks/" + name;
        submit(api, name);
        await("task '" + name + "' completed", () -> api.get(path).at("/status/phase").asText().equals("Completed"));
        return api.get(path);
    }

    private static void create(String what, int count, IntConsumer one) {
        var begun = Instant.now();
        IntStream.range(0, count).boxed().gather(Gatherers.mapConcurrent(CONNECTIONS, n -> {
            one.accept(n);
            return n;
        })).forEach(_ -> {});
        say(count + " " + what + " created", begun);
    }

    private static void await(String what, Callable<Boolean> condition) {
        var begun = Instant.now();
        Awaitility.await(what).atMost(Duration.ofMinutes(10)).pollInterval(Duration.ofSeconds(1)).until(condition);
        say(what, begun);
    }

    private static void say(String what, Instant begun) {
        System.out.println(what + " after " + Duration.between(begun, Instant.now()).toSeconds() + " s");
    }
}
