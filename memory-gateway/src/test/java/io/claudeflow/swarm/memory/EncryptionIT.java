package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.memory.adapter.redis.RedisStore;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.FakeLeadershipLedger;
import io.claudeflow.swarm.mesh.memory.DeclaredEntry;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.MemoryCommand.KeepEntry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Encrypted entries, also after somebody has changed them in the backend directly. */
@ExtendWith(VertxExtension.class)
class EncryptionIT {
    private static final String SECRET = "the treasure lies under the third palm; ".repeat(20);

    private static Vertx vertx;
    private static TestGateway gateway;
    private static EntryStore backend;
    private static String coder;
    private static String spy;

    @BeforeAll
    static void start(Vertx shared, @TempDir Path folder) throws IOException {
        vertx = shared;
        gateway = new TestGateway(folder);
        coder = gateway.agent("demo-coder-0");
        spy = gateway.agent("demo-spy-0");
        gateway.awaitReady();
        Awaitility.await().until(() -> send("GET", "nothing", spy, "").statusCode() == 404);
        var config = Fixtures.storeConfig(MemoryBackend.REDIS, gateway.redis.address(), ServerProcess.PASSWORD,
                Duration.ofSeconds(3));
        backend = new RedisStore(vertx, vertx.getOrCreateContext(), config, new FakeLeadershipLedger(),
                InstantSource.system());
        await(backend::start);
        Awaitility.await().until(backend::connected);
    }

    @AfterAll
    static void stop() {
        await(backend::stop);
        gateway.close();
    }

    private static <T> T await(Supplier<Future<T>> what) {
        Promise<T> done = Promise.promise();
        vertx.getOrCreateContext().runOnContext(_ -> what.get().onComplete(done));
        return done.future().await();
    }

    private static HttpResponse<String> send(String method, String key, String token, String body,
            String... headers) {
        return OpenApi.checked(gateway.send(method, "/v1/memory/it/" + key, token, body, headers));
    }

    private static void hide(String key, String... headers) {
        var all = new ArrayList<>(List.of("Swarm-Encryption", "true", "Swarm-Shared-With", "analyst-7"));
        all.addAll(List.of(headers));
        assertEquals(201, send("PUT", key, coder, SECRET, all.toArray(String[]::new)).statusCode());
    }

    private static EntryId id(String key) {
        return new EntryId("it", key);
    }

    private static Stored kept(String key) {
        return await(() -> backend.read(id(key))).orElseThrow();
    }

    private static void put(String key, Entry entry) {
        long version = await(() -> backend.read(id(key))).map(Stored::version).orElse(EntryStore.NONE);
        assertTrue(await(() -> backend.write(id(key), entry, version)).isPresent());
    }

    private static void assertUnreadable(HttpResponse<String> response) {
        assertEquals(409, response.statusCode(), response.body());
        assertTrue(response.body().contains("\"code\":\"ValueUnreadable\""), response.body());
        assertFalse(response.body().contains("treasure"));
    }

    @Test
    void itIsKeptUnreadableAndReadAsUsual() {
        hide("plan", "Swarm-Compression", "true");
        var read = send("GET", "plan", coder, "");
        assertEquals(SECRET, read.body());
        assertEquals("true", read.headers().firstValue("Swarm-Encryption").orElse(""));
        assertEquals("true", read.headers().firstValue("Swarm-Compression").orElse(""));
        var bytes = kept("plan").entry().value().kept();
        assertFalse(new String(bytes, StandardCharsets.ISO_8859_1).contains("treasure"));
        assertTrue(bytes.length < SECRET.length() / 4, "it was compressed first");

        assertEquals(200, send("PUT", "plan", coder, SECRET + "!").statusCode());
        assertEquals(200, gateway.send("POST", "/v1/memory/it/plan?op=append", coder, "!").statusCode());
        assertEquals(SECRET + "!!", send("GET", "plan", coder, "").body());
        assertEquals("true", send("GET", "plan", coder, "").headers().firstValue("Swarm-Encryption").orElse(""));
        assertFalse(new String(kept("plan").entry().value().kept(), StandardCharsets.ISO_8859_1).contains("treasure"),
                "who does not say that it is to be encrypted leaves it so");
    }

    @Test
    void itCannotBeMovedToWhereOthersMayRead() {
        hide("moved");
        put("public", kept("moved").entry());
        assertUnreadable(send("GET", "public", coder, ""));
        assertEquals(404, send("GET", "public", spy, "").statusCode());
    }

    @Test
    void whoIsLetInBehindTheGatewaysBackReadsNothing() {
        hide("shared");
        var entry = kept("shared").entry();
        var labels = new Labels("", List.of(), List.of("spy-0"), Labels.ORDINARY, null, true);
        put("shared", new Entry(entry.value(), labels, entry.owner(), entry.created(), entry.updated(), null));
        assertUnreadable(send("GET", "shared", spy, ""));
        assertUnreadable(send("PUT", "shared", coder, "a new secret, which he would read too"));
        assertEquals(204, send("DELETE", "shared", coder, "").statusCode());
        hide("shared");
        assertEquals(404, send("GET", "shared", spy, "").statusCode());
    }

    @Test
    void whatASwarmMemorySaysIsRepaired() {
        var declared = new DeclaredEntry("it", "declared", SECRET, "", List.of(), List.of(), 50, true, true, null);
        var first = gateway.ask(new KeepEntry("u", "plan", declared));
        assertEquals(first, gateway.ask(new KeepEntry("u", "plan", declared)), "said twice, written once");
        hide("other");
        put("declared", new Entry(kept("other").entry().value(), kept("declared").entry().labels(),
                kept("declared").entry().owner(), Instant.EPOCH, Instant.EPOCH, null));
        assertUnreadable(send("GET", "declared", coder, ""));
        assertNotEquals(first, gateway.ask(new KeepEntry("u", "plan", declared)));
        assertEquals(SECRET, send("GET", "declared", coder, "").body());
    }

    @Test
    void everyReadIsWrittenDown() {
        hide("watched");
        assertEquals(201, send("PUT", "count", coder, "1", "Swarm-Encryption", "true").statusCode());
        var before = System.out;
        var lines = new ByteArrayOutputStream();
        System.setOut(new PrintStream(lines, true, StandardCharsets.UTF_8));
        try {
            assertEquals(200, send("GET", "watched", coder, "").statusCode());
            assertEquals(404, send("GET", "watched", spy, "").statusCode());
            assertEquals("1", gateway.send("POST", "/v1/memory/it/count?op=increment", coder, "0").body());
        } finally {
            System.setOut(before);
        }
        var audit = lines.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.contains(" swarm.audit "))
                .map(line -> line.substring(line.indexOf(" who=") + 1))
                .toList();
        assertEquals(List.of("who=agent/demo-coder-0 entry=it/watched allowed=true",
                "who=agent/demo-spy-0 entry=it/watched allowed=false",
                "who=agent/demo-coder-0 entry=it/count allowed=true"), audit);
    }
}
