package io.claudeflow.swarm.hivemind;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.agent.v1.ResultAck;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.DecisionNews;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskTransition;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole replicas, real Raft, real gRPC: from the bus to the agent and back. */
class HivemindVerticleIT {
    private static final Duration SOON = Duration.ofSeconds(20);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"127.91.1", "::"})
    void aTaskFlowsFromTheBusToAnAgentAndBack(String network) throws Exception {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null || !network.equals("::"),
                "no IPv6");
        try (var swarm = new TestSwarm(folder, network, 1)) {
            swarm.start();
            await().until(() -> swarm.leader() == 0);
            swarm.trust();
            swarm.declare("demo-coder-0");
            var agent = swarm.agent("demo-coder-0", List.of(0), _ -> Outcome.SUCCEEDED);
            await()
                    .until(() -> Objects.requireNonNull(swarm.state()).connectedByType().getOrDefault("coder", 0) == 1);

            var submitted = assertInstanceOf(HivemindReply.Submitted.class, swarm.submit("t1", Samples.SPEC));
            assertEquals(HivemindReply.Submitted.Outcome.ACCEPTED, submitted.outcome());
            await().until(() -> agent.verdicts.containsValue(ResultAck.Verdict.STORED));
            var task = Objects.requireNonNull(swarm.tasks().get("t1"));
            assertEquals(TaskPhase.COMPLETED, task.phase());
            assertEquals("did t1", task.result());
            assertEquals(List.of("demo-coder-0"), task.agents());
            assertEquals(1, task.attempts());
            assertEquals(List.of("Submitted", "Assigned", "Completed"),
                    task.transitions()
                            .stream()
                            .map(TaskTransition::kind)
                            .filter(kind -> !kind.equals("Started"))
                            .toList());

            swarm.ask(new HivemindCommand.AckTasks(List.of(new HivemindCommand.AckTasks.Ack("t1", task.seq()))));
            assertTrue(swarm.tasks().isEmpty());
            var page = assertInstanceOf(HivemindReply.TaskPage.class,
                    swarm.ask(new HivemindCommand.TailTasks(task.seq(), 10, Duration.ofSeconds(1))));
            assertEquals(List.of("t1"), page.gone());
        }
    }

    @Test
    void aDecisionIsTakenOverTheBus() throws Exception {
        try (var swarm = new TestSwarm(folder, "127.91.5", 1)) {
            swarm.start();
            await().until(() -> swarm.leader() == 0);
            swarm.trust();
            swarm.declare("demo-coder-0", "demo-coder-1");
            var id = UUID.randomUUID().toString();
            var opened = assertInstanceOf(HivemindReply.Decision.class, swarm
                    .ask(new HivemindCommand.ProposeDecision(id, "planner", "ship it?", DecisionSettings.NONE)));
            assertEquals("Open", opened.state().state());
            for (int n = 0; n < 2; n++) {
                var name = "demo-coder-" + n;
                try (var voter = new HttpCaller(swarm.tokens().of(name, "pod-" + name))) {
                    var counted = voter.post(swarm.address(0), "/v1/decisions/" + id + "/ballots",
                            "{\"choice\": \"for\"}");
                    assertEquals(n + 1, counted.json().path("index").asInt());
                }
            }
            var made = assertInstanceOf(HivemindReply.Decision.class,
                    swarm.ask(new HivemindCommand.ReadDecision(id, Duration.ofSeconds(1))));
            assertEquals("Approved for", made.state().outcome() + " " + made.state().option());
            await()
                    .until(() -> Objects.requireNonNull(swarm.state())
                            .decisions()
                            .stream()
                            .map(DecisionNews::kind)
                            .toList()
                            .equals(List.of("Opened", "Decided")));
        }
    }

    @Test
    @Tag("fault")
    void aSilentAgentsWorkIsGivenAwayAndItsResultIsFenced() throws Exception {
        try (var swarm = new TestSwarm(folder, "127.91.2", 1)) {
            swarm.start();
            await().until(() -> swarm.leader() == 0);
            swarm.trust();
            swarm.declare("demo-coder-0", "demo-coder-1");
            var first = swarm.agent("demo-coder-0", List.of(0), _ -> null);
            await().until(() -> first.welcomes == 1);
            swarm.submit("t1", Samples.SPEC);
            await().until(() -> first.assigned.size() == 1);
            first.freeze();
            var second = swarm.agent("demo-coder-1", List.of(0), _ -> Outcome.SUCCEEDED);
            await().until(() -> second.verdicts.containsValue(ResultAck.Verdict.STORED));
            first.end(first.assigned.getFirst().getStep(), Outcome.SUCCEEDED);
            first.thaw();
            await().until(() -> first.verdicts.containsValue(ResultAck.Verdict.FENCED));
            var task = Objects.requireNonNull(swarm.tasks().get("t1"));
            assertEquals(List.of("demo-coder-1"), task.agents());
            assertEquals(2, task.attempts());
        }
    }

    @Test
    @Tag("fault")
    void aLeaderThatIsHeldUpDoesNotBlameItsAgents() throws Exception {
        try (var swarm = new TestSwarm(folder, "127.91.6", 1)) {
            swarm.start(TestSwarm.LONG_TIMEOUTS);
            await().until(() -> swarm.leader() == 0);
            swarm.trust();
            swarm.declare("demo-coder-0");
            var agent = swarm.agent("demo-coder-0", List.of(0), _ -> null);
            await().until(() -> agent.welcomes == 1);
            swarm.submit("t1", Samples.SPEC);
            await().until(() -> agent.assigned.size() == 1);

            // The lease lasts five seconds, and the process as a whole keeps running. The leader ticks before it hears the agent again.
            agent.freeze();
            var released = new CompletableFuture<Boolean>().completeOnTimeout(true, 7, TimeUnit.SECONDS);
            // New contexts get the event loops in turn, so this holds up all of them.
            for (int loop = 0; loop < 2 * VertxOptions.DEFAULT_EVENT_LOOP_POOL_SIZE; loop++) {
                ((VertxInternal) swarm.vertx).createEventLoopContext().runOnContext(_ -> released.join());
            }
            released.join();
            swarm.forgetState();
            await().until(() -> swarm.state() != null);
            agent.thaw();
            agent.end(agent.assigned.getFirst().getStep(), Outcome.SUCCEEDED);

            await().until(() -> Objects.requireNonNull(swarm.tasks().get("t1")).phase() == TaskPhase.COMPLETED
                    || agent.verdicts.containsValue(ResultAck.Verdict.FENCED));
            var task = Objects.requireNonNull(swarm.tasks().get("t1"));
            assertEquals(TaskPhase.COMPLETED, task.phase());
            assertEquals(1, task.attempts());
            assertEquals(1, agent.welcomes);
        }
    }

    @Test
    @Tag("fault")
    void tasksGoOnWhileReplicasComeAndGo() throws Exception {
        try (var swarm = new TestSwarm(folder, "127.91.4", 1, 5)) {
            swarm.start();
            await().until(() -> swarm.leader() == 0);
            swarm.establish();
            swarm.trust();
            swarm.declare("demo-coder-0", "demo-coder-1", "demo-coder-2");
            var agents = IntStream.range(0, 3)
                    .mapToObj(n -> swarm.agent("demo-coder-" + n, List.of(0, 1, 2), _ -> Outcome.SUCCEEDED))
                    .toList();
            await().until(() -> agents.stream().allMatch(agent -> agent.welcomes > 0));
            int tasks = 0;
            int generation = 0;
            for (int wanted : List.of(3, 5, 3, 1)) {
                int before = Objects.requireNonNull(swarm.state()).voters().size();
                swarm.ask(new HivemindCommand.SetMembership(wanted, ++generation));
                for (int ordinal = before; ordinal < wanted; ordinal++) {
                    swarm.begin(ordinal).await();
                }
                var voters = IntStream.range(0, wanted).boxed().toList();
                for (long end = System.nanoTime() + SOON.toNanos(); System.nanoTime() < end
                        && !Objects.requireNonNull(swarm.state()).voters().equals(voters);) {
                    swarm.submit("t" + tasks++, Samples.SPEC);
                }
                assertEquals(voters, Objects.requireNonNull(swarm.state()).voters());
                for (int ordinal = wanted; ordinal < before; ordinal++) {
                    swarm.stop(ordinal);
                }
            }
            int all = tasks;
            await()
                    .until(() -> swarm.tasks()
                            .values()
                            .stream()
                            .filter(t -> t.phase() == TaskPhase.COMPLETED)
                            .count() == all);
        }
    }

    @Test
    @Tag("fault")
    void tasksOutliveTheirLeader() throws Exception {
        try (var swarm = new TestSwarm(folder, "127.91.3", 3)) {
            swarm.start();
            await().until(() -> swarm.leader() >= 0);
            await().until(() -> Objects.requireNonNull(swarm.state()).voters().size() == 3);
            swarm.trust();
            swarm.declare("demo-coder-0", "demo-coder-1", "demo-coder-2");
            var agents = IntStream.range(0, 3)
                    .mapToObj(n -> swarm.agent("demo-coder-" + n, List.of(n, (n + 1) % 3, (n + 2) % 3),
                            _ -> Outcome.SUCCEEDED))
                    .toList();
            await().until(() -> agents.stream().allMatch(agent -> agent.welcomes > 0));
            int old = swarm.leader();
            for (int i = 0; i < 60; i++) {
                if (i == 20) {
                    swarm.stop(old);
                    swarm.forgetState();
                    await().until(() -> swarm.leader() >= 0);
                }
                swarm.submit("t" + i, Samples.SPEC);
            }
            assertNotEquals(old, swarm.leader());
            await()
                    .until(() -> swarm.tasks()
                            .values()
                            .stream()
                            .filter(t -> t.phase() == TaskPhase.COMPLETED)
                            .count() == 60);
        }
    }
}
