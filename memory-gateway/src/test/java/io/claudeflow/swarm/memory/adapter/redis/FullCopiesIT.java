package io.claudeflow.swarm.memory.adapter.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.FakeLeadershipLedger;
import io.claudeflow.swarm.memory.port.OpenStore;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Random;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Two copies that are full of values that cannot be compressed. */
@Tag("thorough")
@ExtendWith(VertxExtension.class)
class FullCopiesIT {
    private static final int NETWORK = 202;
    private static final int SIZE = 16 << 20;
    private static final int VALUE = 125_000;

    private Vertx vertx;
    private final FakeLeadershipLedger ledger = new FakeLeadershipLedger();

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
    }

    @Test
    void aNewReplicaHasItsEntriesOnlyOnceOnItsVolume(@TempDir Path folder) throws IOException {
        try (var first = copy(folder.resolve("first"), 0); var writer = filled(folder.resolve("second"), first)) {
            var volume = Files.createDirectory(folder.resolve("third"));
            // What a Redis leaves when it is killed during a synchronisation, and during a rewrite.
            Files.write(volume.resolve("temp-1700000000.1.rdb"), new byte[SIZE / 2]);
            Files.write(volume.resolve("temp-rewriteaof-17.aof"), new byte[SIZE / 2]);
            try (var replica = copy(volume, 1)) {
                Awaitility.await("a copy that has everything").until(replica::ready);
                Awaitility.await("one file with the entries")
                        .ignoreExceptions()
                        .untilAsserted(() -> assertEquals(1, Math.round((double) bytes(volume) / SIZE)));
                writer.insist(EntryStore::probe);
                try (var reader = gateway()) {
                    assertTrue(reader.insist(store -> store.read(new EntryId("team", "0"))).isPresent());
                }
            }
        }
    }

    /** Fills the memory while it has a second copy, which is lost afterwards. */
    private OpenStore<RedisStore> filled(Path volume, RedisMember first) throws IOException {
        try (var second = copy(volume, 1)) {
            Awaitility.await("both copies").until(() -> first.ready() && second.ready());
            var gateway = gateway();
            var random = new Random(1);
            int written = 0;
            while (write(gateway, written, random)) {
                written++;
            }
            assertTrue(written * VALUE > SIZE * 3 / 4, written + " entries");
            return gateway;
        }
    }

    /** False when the memory is full. */
    private static boolean write(OpenStore<RedisStore> gateway, int key, Random random) {
        var bytes = new byte[VALUE];
        random.nextBytes(bytes);
        var entry = Entry.first(new Value("text/plain", bytes), Labels.NONE, "agent/a", Instant.EPOCH, null);
        return gateway.insist(store -> store.write(new EntryId("team", String.valueOf(key)), entry, EntryStore.NONE)
                .map(true)
                .recover(
                        cause -> cause instanceof SwarmException known && known.code().equals(MemoryCodes.full().code())
                                ? Future.succeededFuture(false)
                                : Future.failedFuture(cause)));
    }

    private RedisMember copy(Path volume, int ordinal) throws IOException {
        return RedisMember.start(vertx, ledger, volume, NETWORK, ordinal, 2, "--maxmemory", String.valueOf(SIZE));
    }

    private OpenStore<RedisStore> gateway() {
        return new OpenStore<>((own, context) -> new RedisStore(own, context,
                Fixtures.storeConfig(MemoryBackend.REDIS, String.join(",", RedisMember.addresses(NETWORK, 2)), 1,
                        ServerProcess.PASSWORD, Duration.ofSeconds(5)),
                ledger, InstantSource.system()));
    }

    private static long bytes(Path volume) throws IOException {
        try (var files = Files.walk(volume)) {
            return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
        }
    }
}
