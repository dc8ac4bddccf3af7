package io.claudeflow.swarm.hivemind;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.task.Submission;
import io.claudeflow.swarm.mesh.task.v1.ClientFrame;
import io.claudeflow.swarm.mesh.task.v1.Hello;
import io.claudeflow.swarm.mesh.task.v1.Submit;
import io.claudeflow.swarm.mesh.task.v1.TaskEnd;
import io.claudeflow.swarm.mesh.task.v1.TaskFrame;
import io.claudeflow.swarm.mesh.task.v1.Work;
import io.claudeflow.swarm.mesh.token.Tokens;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that submit tasks over gRPC, with whole replicas and real Raft. */
class TasksClientIT {
    private static final Work WORK = Work.newBuilder().setScript("true").build();

    private static final String SESSION = "7c9e6679-7425-40de-944b-e07fc1f90ae7";

    @TempDir
    Path folder;

    private static void found(TestSwarm swarm, int replicas) throws Exception {
        found(swarm, replicas, TestSwarm.LONG_TIMEOUTS);
    }

    private static void found(TestSwarm swarm, int replicas, TimeoutScale scale) throws Exception {
        swarm.start(scale);
        await().until(() -> swarm.leader() >= 0);
        await().until(() -> Objects.requireNonNull(swarm.state()).voters().size() == replicas);
        swarm.trust();
        swarm.declare("demo-coder-0", "demo-coder-1", "demo-coder-2");
    }

    @Test
    @Tag("fault")
    void everyRequestFinishesOnceAlthoughTheLeaderDies() throws Exception {
        try (var swarm = new TestSwarm(folder, "127.91.4", 3)) {
            found(swarm, 3, TimeoutScale.UNCHANGED);
            var runs = new ConcurrentHashMap<String, AtomicInteger>();
            var agents = IntStream.range(0, 3)
                    .mapToObj(n -> swarm.agent("demo-coder-" + n, List.of(n, (n + 1) % 3, (n + 2) % 3), assign -> {
                        runs.computeIfAbsent(assign.getStep().getTaskUid(), _ -> new AtomicInteger()).incrementAndGet();
                        return Outcome.SUCCEEDED;
                    }))
                    .toList();
            await().until(() -> agents.stream().allMatch(agent -> agent.welcomes > 0));
            var client = swarm.client(swarm.tokens().ofUser());
            int old = swarm.leader();
            var submissions = new ArrayList<Submission>();
            for (int i = 0; i < 1_000; i++) {
                if (i == 500) {
                    submissions.get(100).finished().await();
                    swarm.forgetState();
                    swarm.stop(old);
                }
                submissions.add(client.submit("t" + i, WORK));
            }
            for (var submission : submissions) {
                var finished = submission.finished().await();
                assertEquals(submission.request(), finished.getRequest());
                assertEquals(TaskEnd.COMPLETED, finished.getEnd());
                assertEquals("did " + finished.getTaskUid(), finished.getResult());
            }
            assertEquals(1_000, runs.size());
            int leader = swarm.leader();
            assertNotEquals(old, leader);
            await().until(() -> swarm.gauge(leader, "swarm_hivemind_tasks") == 0);
        }
    }

    @Test
    void aFollowerNamesTheLeaderOrPassesTheStreamOn() throws Exception {
        try (var swarm = new TestSwarm(folder, "127.91.5", 3)) {
            found(swarm, 3);
            int leader = swarm.leader();
            int follower = (leader + 1) % 3;
            try (var door = new RawClient(swarm.vertx, swarm.address(follower))) {
                door.say(hello(swarm.tokens().ofUser(), SESSION));
                assertTrue(door.await(TaskFrame::hasWelcome).getWelcome().getLeads());
            }
            try (var door = new RawClient(swarm.vertx, swarm.address(follower))) {
                var hello = hello(swarm.tokens().ofUser(), SESSION).toBuilder();
                hello.getHelloBuilder().setRedirect(true);
                door.say(hello.build());
                var welcome = door.await(TaskFrame::hasWelcome).getWelcome();
                assertFalse(welcome.getLeads());
                assertEquals(leader, welcome.getLeader());
                assertEquals("demo-hivemind-" + leader + ".demo-mesh.ns.svc:7443", welcome.getLeaderAddress());
                await().until(() -> door.ended);
                await().until(() -> swarm.sum("vertx_http_server_requests_total", "/swarm.task.v1.Tasks/Work") > 0);
            }
            try (var door = new RawClient(swarm.vertx, swarm.address(leader))) {
                door.say(hello(new Tokens().ofUser(), SESSION));
                assertEquals("Unauthenticated", door.await(TaskFrame::hasRefused).getRefused().getCode());
                await().until(() -> door.ended);
            }
            try (var door = new RawClient(swarm.vertx, swarm.address(leader))) {
                door.say(hello(swarm.tokens().ofUser(), SESSION));
                assertTrue(door.await(TaskFrame::hasWelcome).getWelcome().getLeads());
            }
            try (var door = new RawClient(swarm.vertx, swarm.address(leader))) {
                door.say(hello(swarm.tokens().of("demo-coder-0", "pod-demo-coder-0"), SESSION));
                assertEquals("Forbidden", door.await(TaskFrame::hasRefused).getRefused().getCode());
            }
        }
    }

    @Test
    void aClientHasItsCreditAndNoMore() throws Exception {
        try (var swarm = new TestSwarm(folder, "127.91.6", 1)) {
            found(swarm, 1);
            try (var door = new RawClient(swarm.vertx, swarm.address(0))) {
                door.say(hello(swarm.tokens().ofUser(), SESSION));
                int credit = door.await(TaskFrame::hasWelcome).getWelcome().getCredit();
                for (int n = 1; n <= credit + 1; n++) {
                    door.say(ClientFrame.newBuilder()
                            .setSubmit(Submit.newBuilder().setRequest(n).setWork(WORK))
                            .build());
                }
                var rejected = door.await(TaskFrame::hasRejected).getRejected();
                assertEquals(credit + 1, rejected.getRequest());
                assertEquals("Exhausted", rejected.getCode());
                await()
                        .until(() -> door.told.stream().filter(TaskFrame::hasAccepted).count() == credit);
            }
        }
    }

    @Test
    void whatCannotBeAcceptedFailsWithItsReason() throws Exception {
        try (var swarm = new TestSwarm(folder, "127.91.7", 1)) {
            found(swarm, 1);
            var client = swarm.client(swarm.tokens().ofUser());
            var large = client.submit("t", WORK.toBuilder().setScript("x".repeat(300 * 1024)).build());
            var failed = assertThrows(SwarmException.class, () -> large.finished().await());
            assertEquals(ErrorCode.INVALID, failed.code());
            var running = client.submit("t", WORK);
            assertTrue(running.accepted().await().endsWith(".2"));
            client.cancel(running.request(), "not needed");
            var end = running.finished().await();
            assertEquals(TaskEnd.CANCELLED, end.getEnd());
            assertEquals("not needed", end.getMessage());
            await().until(() -> swarm.gauge(0, "swarm_hivemind_tasks") == 0);
        }
    }

    private static ClientFrame hello(String token, String session) {
        return ClientFrame.newBuilder().setHello(Hello.newBuilder().setToken(token).setSession(session)).build();
    }
}
