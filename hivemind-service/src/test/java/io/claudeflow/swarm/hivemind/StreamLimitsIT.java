package io.claudeflow.swarm.hivemind;

import static io.claudeflow.swarm.hivemind.BusClient.assertError;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The limits of subscribers and bus clients in docs/reference/events.md, at a tenth, at their full size and beyond. After each test the replica is
 * restarted while those clients are still connected.
 */
@Tag("thorough")
@Execution(ExecutionMode.SAME_THREAD)
class StreamLimitsIT {
    private final List<AutoCloseable> clients = new ArrayList<>();
    private TestSwarm swarm;
    private String token;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        swarm = new TestSwarm(folder, "127.91.41", 1);
        swarm.start(TestSwarm.LONG_TIMEOUTS);
        swarm.declare("demo-coder-0");
        var _ = swarm.agent("demo-coder-0", List.of(0), _ -> Outcome.SUCCEEDED);
        token = swarm.tokens().ofUser();
        awaitEvents();
    }

    private void awaitEvents() {
        swarm.trust();
        try (var caller = new HttpCaller(token)) {
            await().until(() -> caller.get(swarm.address(0), "/v1/events?follow=false").status() == 200);
        }
    }

    @AfterEach
    void restart() throws Exception {
        try {
            swarm.establish();
            swarm.stop(0);
            swarm.begin(0).await();
            awaitEvents();
            runTask(person());
        } finally {
            for (var client : clients) {
                client.close();
            }
            swarm.close();
        }
    }

    private BusClient connect() throws IOException {
        var client = new BusClient(swarm.address(0));
        clients.add(client);
        return client;
    }

    private BusClient person() throws IOException {
        var client = connect();
        var reply = client.ask("swarm.login", Map.of(), Map.of("Authorization", "Bearer " + token));
        assertTrue(reply.has("body"), reply::toString);
        return client;
    }

    private static String runTask(BusClient client) throws IOException {
        var task = client.ask("swarm.tasks.submit", Map.of("task", "true", "wait", "60s"));
        assertEquals("Completed", task.at("/body/phase").asText(), task::toString);
        return task.at("/body/uid").asText();
    }

    @Test
    void twoThousandConnections() throws IOException {
        var submitter = person();
        var watchers = new ArrayList<BusClient>();
        for (int connections : List.of(200, 2_000)) {
            while (watchers.size() < connections - 1) {
                watchers.add(person());
                watchers.getLast().register("swarm.tasks");
            }
            var uid = runTask(submitter);
            for (var watcher : watchers) {
                var event = watcher.read();
                while (event.has("body") && !event.at("/body/type").asText().equals("swarm.task.completed")) {
                    event = watcher.read();
                }
                assertEquals(uid, event.at("/body/data/uid").asText(), event::toString);
            }
        }
        assertError(503, "2000 bus clients", connect().read());
    }

    @Test
    void twoThousandSubscribers() throws IOException {
        var streams = new ArrayList<BufferedReader>();
        for (int subscribers : List.of(200, 2_000)) {
            while (streams.size() < subscribers) {
                streams.add(subscribe());
                assertEquals("HTTP/1.1 200 OK", streams.getLast().readLine());
            }
            var uid = runTask(person());
            streams.forEach(stream -> assertTrue(stream.lines().anyMatch(line -> line.contains(uid))));
        }
        assertTrue(subscribe().readLine().startsWith("HTTP/1.1 503"));
    }

    private BufferedReader subscribe() throws IOException {
        var socket = new Socket(swarm.address(0), MeshPorts.GATEWAY);
        clients.add(socket);
        socket.setSoTimeout(60_000);
        socket.getOutputStream()
                .write(("GET /v1/events HTTP/1.1\r\nHost: swarm\r\nAuthorization: Bearer " + token + "\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    @Test
    void theOldestOf256ConnectionsWithoutATokenMakesRoom() throws IOException {
        var oldest = connect();
        for (int connections : List.of(26, 256)) {
            while (clients.size() < connections) {
                assertError(401, "Authorization", connect().ask("swarm.login", Map.of()));
            }
            assertError(401, "Authorization", oldest.ask("swarm.login", Map.of()));
        }
        runTask(person());
        assertError(503, "have not shown a token", oldest.read());
    }

    @Test
    void sixtyFourRegistrations() throws IOException {
        var client = person();
        for (int topic = 1; topic <= 64; topic++) {
            client.register("app." + topic);
            client.write("publish", "app." + topic, topic, Map.of());
            assertEquals(topic, client.read().path("body").asInt());
        }
        client.write("register", "app.65", Map.of(), Map.of());
        assertError(503, "64 addresses", client.read());
    }

    @Test
    void twoHundredAndFiftySixRequests() throws IOException {
        var other = person();
        for (int requests : List.of(26, 256)) {
            var client = person();
            var uid = other.ask("swarm.tasks.submit", Map.of("task", "true", "agentType", "tester"))
                    .at("/body/uid")
                    .asText();
            for (int request = 0; request < requests; request++) {
                client.write("send", "swarm.tasks.read", Map.of("uid", uid, "wait", "60s"), Map.of());
            }
            if (requests == 256) {
                assertError(503, "256 requests", client.ask("swarm.tasks.read", Map.of("uid", uid)));
            }
            var _ = other.ask("swarm.tasks.cancel", Map.of("uid", uid));
            for (int request = 0; request < requests; request++) {
                var reply = client.read();
                assertEquals("Cancelled", reply.at("/body/phase").asText(), reply::toString);
            }
        }
    }

    /** Each message has a connection of its own, so that no sender reaches its rate limit. */
    @Test
    void fourMebibytesUnread() throws IOException {
        var slow = person();
        var fast = person();
        slow.register("app.large");
        fast.register("app.large");
        var largest = "x".repeat((64 << 10) - 2);
        // The operating system's buffers come on top of the limit, so the last count is far beyond it.
        for (int messages : List.of(6, 63, 630)) {
            for (int message = 0; message < messages; message++) {
                try (var sender = person()) {
                    sender.write("publish", "app.large", largest, Map.of());
                    assertEquals(largest, fast.read().path("body").asText());
                }
            }
            int received = 0;
            while (received < messages && slow.read().has("body")) {
                received++;
            }
            assertEquals(messages < 64, received == messages, received + " of " + messages);
        }
    }
}
