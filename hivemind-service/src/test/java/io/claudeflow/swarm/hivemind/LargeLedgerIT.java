package io.claudeflow.swarm.hivemind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The largest permitted number of agents and tasks, over the real event bus and a real log of three replicas. */
@Tag("thorough")
class LargeLedgerIT {
    private static final int AGENTS = 10_000;
    private static final int TASKS = 200_000;
    private static final int TOGETHER = 1_000;

    @Test
    void theLedgerKeepsItsLeaderWhenTheMeshOperatorStartsAnew(@TempDir Path folder) throws Exception {
        try (var swarm = new TestSwarm(folder, "127.0.9", 3)) {
            // Three such ledgers share one heap here, and a collection of it takes longer than the usual election timeout.
            swarm.start(new TimeoutScale(10));
            swarm.trust();
            converge(swarm);
            for (int from = 0; from < TASKS; from += TOGETHER) {
                submit(swarm, from);
            }

            long term = Objects.requireNonNull(swarm.state()).term();
            long begin = System.nanoTime();
            converge(swarm);
            var known = assertInstanceOf(HivemindReply.TaskPage.class,
                    swarm.request(new HivemindCommand.TailTasks(0, 256, Duration.ofSeconds(10))).await());
            System.out.println(AGENTS + " agents and " + TASKS + " tasks were told again within "
                    + (System.nanoTime() - begin) / 1_000_000 + " ms");

            assertEquals(TASKS, known.tasks().size());
            assertInstanceOf(HivemindReply.Committed.class,
                    swarm.request(new HivemindCommand.CancelTask(uid(0), "the SwarmTask was deleted")).await());
            assertEquals(term, Objects.requireNonNull(swarm.state()).term(), "another leader");
        }
    }

    /** Submits again if another leader was elected meanwhile. */
    private static void submit(TestSwarm swarm, int from) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .until(() -> Future.all(IntStream.range(from, from + TOGETHER)
                        .mapToObj(n -> swarm.request(Fixtures.submitTask(uid(n), TaskOrigin.KUBERNETES, "ns",
                                "task-" + n, "", 1, Samples.SPEC, "")))
                        .toList()).await().list().stream().noneMatch(HivemindReply.NotLeader.class::isInstance));
    }

    /** The first commands of a mesh operator. */
    private static void converge(TestSwarm swarm) throws Exception {
        var agents = IntStream.range(0, AGENTS)
                .mapToObj(n -> new AgentDeclaration(uid(n), "research-swarm-coder-" + n, uid(AGENTS + n), "coder", 50,
                        List.of("search", "write", "review"), List.of("java", "kubernetes"),
                        Map.of("swarm.claudeflow.io/cluster", "research-swarm", "zone", "a", "purpose",
                                "x".repeat(200)),
                        2, true, 1, null))
                .toList();
        var answers = new HivemindCommand.DeclareAgents(agents, Long.MAX_VALUE).parts().stream().map(swarm::request);
        assertTrue(Future.all(answers.toList())
                .await()
                .list()
                .stream()
                .allMatch(HivemindReply.Committed.class::isInstance));
    }

    private static String uid(int n) {
        return new UUID(7, n).toString();
    }
}
