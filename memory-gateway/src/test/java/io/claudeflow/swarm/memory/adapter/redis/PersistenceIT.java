package io.claudeflow.swarm.memory.adapter.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.RedisProcess;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.FakeLeadershipLedger;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A Redis with a volume keeps its entries after a restart, and answers PING without authentication. */
@ExtendWith(VertxExtension.class)
class PersistenceIT {
    private static final EntryId ID = new EntryId("team", "note");

    private Vertx vertx;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
    }

    @Test
    void entriesOutliveARestart(@TempDir Path folder) throws IOException {
        var context = vertx.getOrCreateContext();
        try (var redis = RedisProcess.start(folder, "--appendonly", "yes", "--appendfsync", "always")) {
            var store = new RedisStore(vertx, context, Fixtures.storeConfig(MemoryBackend.REDIS, redis.address(),
                    ServerProcess.PASSWORD, Duration.ofSeconds(5)), new FakeLeadershipLedger(), InstantSource.system());
            on(context, store::start);
            Awaitility.await().until(store::connected);
            var entry = Entry.first(new Value("text/plain", "kept".getBytes(StandardCharsets.UTF_8)), Labels.NONE,
                    "agent/a", Instant.EPOCH, null);
            on(context, () -> store.write(ID, entry, EntryStore.NONE));
            redis.restart();
            Awaitility.await("the entry")
                    .ignoreExceptions()
                    .until(() -> on(context, () -> store.read(ID)).isPresent());
            assertEquals("+PONG", said(redis, "PING"));
            assertTrue(said(redis, "GET team/note").startsWith("-NOPERM"));
            on(context, store::stop);
        }
    }

    /** Sends a command without authentication. */
    private static String said(ServerProcess redis, String command) throws IOException {
        var address = redis.address().split(":");
        try (var socket = new Socket(address[0], Integer.parseInt(address[1]))) {
            socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readNBytes(7), StandardCharsets.UTF_8).strip();
        }
    }

    private static <T> T on(Context context, Supplier<Future<T>> action) {
        var done = Promise.<T>promise();
        context.runOnContext(_ -> action.get().onComplete(done));
        return done.future().await();
    }
}
