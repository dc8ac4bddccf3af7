package io.claudeflow.swarm.hivemind;

import static io.claudeflow.swarm.hivemind.BusClient.assertError;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.vertx.core.http.WebSocketClientOptions;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bus clients of two replicas, with good and bad frames. */
class BridgeIT {
    private static TestSwarm swarm;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        swarm = new TestSwarm(folder, "127.91.38", 3);
        swarm.start(TestSwarm.LONG_TIMEOUTS);
        swarm.trust();
        swarm.declare("demo-coder-0", "demo-coder-1");
        var _ = swarm.agent("demo-coder-0", List.of(0, 1, 2), _ -> Outcome.SUCCEEDED);
        for (int replica = 0; replica < 2; replica++) {
            var host = swarm.address(replica);
            try (var caller = new HttpCaller(swarm.tokens().of("demo-coder-1", "pod-demo-coder-1"))) {
                await().until(() -> caller.get(host, "/v1/events?follow=false").status() == 200);
            }
        }
    }

    @AfterAll
    static void stop() throws Exception {
        swarm.close();
    }

    private static BusClient person(int replica) throws IOException {
        return new BusClient(swarm.address(replica)).as(swarm.tokens().ofUser());
    }

    @Test
    void aTaskIsVisibleOnlyToItsSubmitter() throws IOException {
        try (var client = person(0);
                var watcher = person(1);
                var agent = new BusClient(swarm.address(1)).as(swarm.tokens().of("demo-coder-1", "pod-demo-coder-1"))) {
            watcher.register("swarm.tasks");
            agent.register("swarm.tasks");

            var task = client.ask("swarm.tasks.submit", Map.of("name", "mine", "task", "true", "wait", "60s"));
            assertEquals("Completed", task.at("/body/phase").asText(), task::toString);
            var uid = task.at("/body/uid").asText();
            assertEquals("mine", client.ask("swarm.tasks.read", Map.of("uid", uid)).at("/body/name").asText());
            var first = watcher.read();
            assertEquals("swarm.task.submitted", first.at("/body/type").asText());
            assertEquals(uid, first.at("/body/data/uid").asText());
            assertEquals(first.at("/body/id"), first.at("/headers/id"));

            assertError(404, "there is no task", agent.ask("swarm.tasks.read", Map.of("uid", uid)));
            agent.write("send", "swarm.tasks.submit", Map.of("name", "its own", "task", "true"), Map.of());
            var frames = List.of(agent.read(), agent.read());
            assertTrue(frames.toString().contains("its own") && !frames.toString().contains("mine"), frames::toString);
        }
    }

    @Test
    void errorsAreThoseOfTheHttpApi() throws IOException {
        try (var client = person(0)) {
            assertError(400, "priority", client.ask("swarm.tasks.submit", Map.of("task", "true", "priority", 900)));
            assertError(400, "uid", client.ask("swarm.tasks.read", Map.of()));
            assertError(404, "there is no task ../decisions?",
                    client.ask("swarm.tasks.read", Map.of("uid", "../decisions?")));
            assertError(404, "no agent nobody", client.ask("swarm.agents.nobody", Map.of("text", "hello")));
            assertError(503, "spec.neural", client.ask("swarm.models.forecast", Map.of()));
            client.write("{".getBytes(StandardCharsets.UTF_8));
            assertError(400, "not JSON", client.read());
            assertError(403, "another account", client.ask("swarm.login", Map.of(),
                    Map.of("Authorization", "Bearer " + swarm.tokens().of("demo-coder-1", "pod-demo-coder-1"))));
        }
    }

    @Test
    void aTopicReachesTheClientsOfOtherReplicas() throws IOException {
        try (var sender = person(0); var receiver = person(1)) {
            receiver.register("app.news");
            sender.write("publish", "app.news", Map.of("price", new BigDecimal("0.10")), Map.of("sender", "forged"));
            var message = receiver.read();
            assertEquals(0.1, message.at("/body/price").asDouble());
            assertTrue(message.at("/headers/sender").asText().startsWith("user/"), message::toString);
            sender.write("publish", "app.news", "x".repeat(65_536), Map.of());
            assertError(413, "65536", sender.read());
        }
    }

    @Test
    void withoutATokenOfThisSwarmAClientGetsNothing() throws IOException {
        var otherSwarm = swarm.tokens().ofAnotherSwarm();
        for (var headers : List.of(Map.<String, String>of(), Map.of("Authorization", "Bearer " + otherSwarm))) {
            try (var client = new BusClient(swarm.address(0))) {
                client.write("register", "swarm.events", Map.of(), headers);
                client.write("send", "swarm.tasks.submit", Map.of("task", "true"), headers);
                client.write("publish", "app.news", Map.of(), headers);
                var frame = client.read();
                assertFalse(frame.isMissingNode());
                for (; !frame.isMissingNode(); frame = client.read()) {
                    assertError(401, "Unauthenticated", frame);
                }
            }
        }
    }

    @Test
    void theAddressesOfTheServicesDoNotExistForAClient() throws IOException {
        try (var client = person(0)) {
            for (var address : List.of("hivemind.0", "swarm.state", "memory", "neural", "neural.events",
                    "hivemind.topics", "__vertx.reply.1")) {
                for (var type : List.of("send", "publish", "register")) {
                    client.write(type, address, Map.of(), Map.of());
                    assertError(404, address, client.read());
                }
            }
        }
    }

    @Test
    void anOversizedFrameIsRefused() throws IOException {
        try (var client = person(0)) {
            assertError(413, "524288 bytes", client.ask("swarm.tasks.submit", Map.of("task", "x".repeat(600_000))));
            client.announce(Integer.MAX_VALUE);
            assertError(413, "524288 bytes", client.read());
            assertTrue(client.read().isMissingNode());
        }
    }

    @Test
    void aFloodEndsItsConnection() throws IOException {
        try (var client = person(0)) {
            var frame = "{\"type\":\"unregister\",\"address\":\"app.none\"}".getBytes(StandardCharsets.UTF_8);
            Thread.ofVirtual().start(() -> assertThrows(IOException.class, () -> {
                while (true) {
                    client.write(frame);
                }
            }));
            assertError(503, "1000 frames", client.read());
        }
    }

    @Test
    void aPingIsAnsweredOnlyOverTcp() throws IOException {
        var ping = "{\"type\":\"ping\"}";
        try (var client = person(0)) {
            client.write(ping.getBytes(StandardCharsets.UTF_8));
            assertEquals("pong", client.read().path("type").asText());
        }
        var first = new CompletableFuture<String>();
        var sockets = swarm.vertx.createWebSocketClient();
        var socket = sockets.connect(MeshPorts.GATEWAY, swarm.address(0), "/eventbus/websocket").await();
        socket.textMessageHandler(first::complete);
        var _ = socket.writeFinalTextFrame(ping);
        var _ = socket.writeFinalTextFrame("{");
        assertTrue(first.join().contains("\"type\":\"err\""), first::join);
        sockets.close().await();
    }

    @Test
    void aWebSocketIsToldWhyItsFrameIsTooLarge() {
        var told = new CompletableFuture<String>();
        var sockets = swarm.vertx.createWebSocketClient(new WebSocketClientOptions().setMaxFrameSize(4 << 20));
        var socket = sockets.connect(MeshPorts.GATEWAY, swarm.address(0), "/eventbus/websocket").await();
        socket.textMessageHandler(told::complete)
                .closeHandler(_ -> told.complete("closed " + socket.closeStatusCode()));
        var _ = socket.writeFinalTextFrame("x".repeat(2 << 20));
        assertTrue(told.join().matches("closed 1009|.*524288 bytes.*"), told::join);
    }
}
