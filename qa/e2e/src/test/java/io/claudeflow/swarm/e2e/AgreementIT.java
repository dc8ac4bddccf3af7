package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Strategies, and agents that agree, beyond what the pages of docs/ show ({@link PagesIT}). */
class AgreementIT {
    @TempDir
    private static Path folder = Path.of("");
    private static LocalSwarm swarm = new LocalSwarm(new Place("embedded", "thread"), folder);

    @BeforeAll
    static void up() {
        swarm = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data"))
                .up("examples/paper-analyzer-cluster.yaml");
    }

    @AfterAll
    static void down() {
        swarm.close();
    }

    @Test
    void whatMustNotRunAtOnceRunsInTurn() throws IOException {
        var task = Files.readString(LocalSwarm.REPOSITORY.resolve("examples/migrations-task.yaml"))
                .replace("/tmp/migrations.lock", folder.resolve("lock").toString());
        swarm.kubectlWithInput(task, "apply", "-f", "-").ok();
        swarm.kubectl("wait", "--for=condition=Complete", "swarmtask/migrations", "--timeout=2m").ok();
        swarm.kubectlWithInput(
                task.replace("strategy: sequential", "strategy: parallel").replace("name: migrations", "name: at-once"),
                "apply", "-f", "-").ok();
        swarm.kubectl("wait", "--for=condition=Failed", "swarmtask/at-once", "--timeout=2m").ok();
    }

    @Test
    void twoOfThreeAreNotThreeQuarters() {
        swarm.kubectlWithInput("""
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: divided}
                spec: {task: 'sleep 1; [[ $SWARM_AGENT == *-0 ]] && echo yes || echo no'}
                ---
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: enough, labels: {swarm.claudeflow.io/submitter: team-a}}
                spec:
                  task: 'sleep 1; [[ $SWARM_AGENT == *-0 ]] && echo yes || echo no'
                  consensus: {threshold: 0.6}
                """, "apply", "-f", "-").ok();
        swarm.kubectl("wait", "--for=condition=Failed", "swarmtask/divided", "--timeout=2m").ok();
        var status = swarm.object("swarmtask", "divided", "default").path("status");
        assertEquals("NoMajority: 3 of 3 agents came to 2 answers", status.path("message").asText().split(";", -1)[0]);
        assertEquals("0.3333", status.path("decision").path("margin").asText());
        swarm.kubectl("wait", "--for=condition=Decided", "swarmtask/enough", "--timeout=2m").ok();
        assertEquals("no", swarm.object("swarmtask", "enough", "default").path("status").path("result").asText());
        swarm.bash("swarm decision explain $(kubectl get swarmtask enough -o jsonpath={.metadata.uid})").ok();
        var events = swarm.kubectl("get", "events", "-o", "jsonpath={range .items[*]}{.reason} {end}").ok().out();
        assertTrue(events.contains("Opened") && events.contains("Decided") && events.contains("Undecided"), events);
    }

    @Test
    void withAQueenTheQueenAloneDecides() {
        var said = swarm.bash("""
                id=$(swarm decision propose 'Which?' --option red --option blue --set mode=queen)
                swarm decision vote "$id" red --agent paper-analyzer-specialist-1 || echo refused
                queen=$(kubectl get swarmcluster paper-analyzer -o jsonpath='{.status.mesh.queen}')
                swarm decision vote "$id" blue --agent "$queen" > /dev/null
                swarm decision watch "$id"
                """).ok();
        assertTrue(said.out().lines().toList().getLast().equals("blue"), said::out);
        Awaitility.await("the count of decisions")
                .until(() -> MeshPods.of(swarm, "component=hivemind").sum("swarm_consensus_decisions_total"),
                        counted -> counted >= 1);
    }
}
