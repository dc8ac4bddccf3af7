package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One SwarmTask flows kubectl -> operator -> hive-mind -> agent -> status, by one command; and what a newcomer types next. */
@OnSharedSwarm
class WalkingSkeletonIT {
    @Test
    void aTaskIsDoneInOneProcess(LocalSwarm swarm) {
        aTaskIsDoneAndItsStatusTellsTheTruth(swarm);
        // MemoryCopiesIT has a memory in processes.
        theMemoryHoldsWhatAManifestSays(swarm);
    }

    @Test
    @Tag("thorough")
    void aTaskIsDoneWithAProcessForEachPod(@TempDir Path folder) {
        try (var swarm = new LocalSwarm(new Place(Place.realest().apiServer(), "process"), folder.resolve("data"))
                .up("examples/memory-cluster.yaml")) {
            aTaskIsDoneAndItsStatusTellsTheTruth(swarm);
        }
    }

    private static void aTaskIsDoneAndItsStatusTellsTheTruth(LocalSwarm swarm) {
        swarm.kubectl("apply", "-f", "examples/word-count-task.yaml").ok();
        swarm.kubectl("wait", "--for=condition=Complete", "swarmtask/word-count", "--timeout=2m").ok();

        var status = swarm.object("swarmtask", "word-count", "default").path("status");
        var agent = status.path("assignedAgents").path(0).asText();
        assertAll(() -> assertEquals("Completed", status.path("phase").asText()),
                () -> assertTrue(status.path("result").asText().contains("words="), status::toString),
                () -> assertEquals(0, status.path("exitCode").asInt(-1)),
                () -> assertEquals(1, status.path("attempts").asInt()),
                () -> assertTrue(status.path("duration").asText().matches("[0-9].*s"), status::toString),
                () -> assertTrue(swarm.kubectl("logs", agent).ok().out().contains("words=")));
        assertTrue(swarm.kubectl("describe", "swarmtask", "word-count").ok().out().contains("Assigned"));
        var typed = swarm.kubectl("exec", agent, "--", "echo", "hello");
        assertTrue(typed.out().equals("hello\n")
                || swarm.place().apiServer().equals("kube-apiserver") && typed.err().contains("use the embedded API"),
                typed::toString);
        theLedgerIsReachedByCurl(swarm);
        swarm.kubectl("delete", "swarmtask/word-count").ok();
    }

    /** As docs/reference/tasks.md has it. */
    private static void theLedgerIsReachedByCurl(LocalSwarm swarm) {
        var answers = swarm.bash(ShellBlock.under("docs/reference/tasks.md", "Tasks over HTTP")).ok().out();
        assertAll(() -> assertTrue(answers.contains("\"phase\":\"Completed\""), answers),
                () -> assertTrue(answers.contains("\"result\":\"hello\""), answers),
                () -> assertTrue(answers.contains("\"phase\":\"Cancelled\""), answers));
    }

    /** As docs/reference/memory.md has it; the entry outlives every agent, and not its SwarmMemory. */
    private static void theMemoryHoldsWhatAManifestSays(LocalSwarm swarm) {
        swarm.kubectl("wait", "--for=condition=MemoryReady", "swarmcluster/notes", "--timeout=2m").ok();
        var answers = swarm.bash(ShellBlock.under("docs/reference/memory.md", "Declaring an entry: SwarmMemory") + """
                kubectl delete pods -l component=agent
                status() { curl -sS -o /dev/null -w '%{http_code}\\n' -H "$auth" "$url/team/reading-list" "$@"; }
                status
                status -X DELETE
                kubectl delete swarmmemory/reading-list
                until status | grep 404; do sleep 0.1; done
                """).ok().out();
        assertTrue(answers.contains("Paxos Made Simple"), answers);
        assertTrue(answers.matches("(?s).*\n200\n409\n.*\n404\n"), answers);
    }

    @Test
    @Tag("thorough")
    void theResearchSwarmAnswersWhatANewcomerTypes(@TempDir Path folder) {
        try (var swarm = new LocalSwarm(Place.realest(), folder.resolve("data"))
                .up("examples/hivemind-cluster.yaml")) {
            swarm.kubectl("wait", "--for=condition=Ready", "swarmcluster/research-swarm", "--timeout=2m").ok();
            var hivemind = swarm.kubectl("get", "pods", "-l", "component=hivemind").ok().out();
            assertEquals(3, Arrays.stream(hivemind.split("\n")).filter(line -> line.contains("Running")).count(),
                    hivemind);
            swarm.kubectl("apply", "-f", "examples/research-findings-memory.yaml").ok();
            swarm.kubectl("wait", "--for=condition=Ready", "swarmmemory/research-findings", "--timeout=2m").ok();
            swarm.kubectl("get", "swarmclusters,swarmagents,swarmtasks,swarmmemories").ok();
            assertTrue(swarm.kubectl("explain", "swarmcluster.spec.hiveMind").ok().out().contains("databaseSize"));
            assertTrue(swarm.kubectl("logs", "research-swarm-coordinator-0").ok().out().contains("hivemind"));
            swarm.kubectl("-n", "swarm-system", "logs", "deployment/swarm-operator").ok();

            swarm.kubectl("scale", "swarmcluster/research-swarm", "--replicas=5").ok();
            swarm.kubectl("wait", "--for=jsonpath={.status.replicas}=5", "swarmcluster/research-swarm", "--timeout=2m")
                    .ok();
            swarm.kubectl("wait", "--for=condition=Ready", "swarmcluster/research-swarm", "--timeout=2m").ok();
            var described = swarm.kubectl("describe", "swarmcluster", "research-swarm").ok().out();
            assertTrue(!described.contains("NotAvailable") && described.contains("Events:"), described);

            swarm.kubectl("delete", "swarmcluster", "research-swarm", "--timeout=2m").ok();
            swarm.kubectl("wait", "--for=delete", "pods", "-l", "component=agent", "--timeout=2m").ok();
        }
    }
}
