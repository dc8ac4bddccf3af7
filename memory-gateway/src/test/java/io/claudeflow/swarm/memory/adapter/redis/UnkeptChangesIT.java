package io.claudeflow.swarm.memory.adapter.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.entry.Changed;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.port.Changes;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.FakeLeadershipLedger;
import io.claudeflow.swarm.memory.port.OpenStore;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Readers see no change that only the primary has. The near cache and searches have what reads, lists and the feed give them. */
@Tag("fault")
@ExtendWith(VertxExtension.class)
class UnkeptChangesIT {
    private static final EntryId CHANGED = new EntryId("team", "changed");
    private static final EntryId UNCHANGED = new EntryId("team", "unchanged");

    private Vertx vertx;
    private final FakeLeadershipLedger ledger = new FakeLeadershipLedger();
    private final List<RedisMember> members = new ArrayList<>();
    private final List<OpenStore<RedisStore>> gateways = new ArrayList<>();
    /** The versions that the feed of the watching gateway has reported. */
    private final List<Long> watched = new CopyOnWriteArrayList<>();
    private int network;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
    }

    @AfterEach
    void stop() {
        gateways.forEach(OpenStore::close);
        members.forEach(RedisMember::close);
    }

    @Test
    void aWriteThatFrozenReplicasLackIsSeenOnlyOnceTheyHaveIt(@TempDir Path folder) throws IOException {
        start(folder, 200, 3);
        var writer = gateway(false);
        var reader = gateway(true);
        long unchanged = write(writer, UNCHANGED);
        long old = write(writer, CHANGED);
        Awaitility.await("the feed").until(() -> watched.contains(old));
        var before = List.copyOf(watched);
        var primary = primary();
        var replicas = members.stream().filter(member -> member != primary).map(RedisMember::redis).toList();

        replicas.forEach(ServerProcess::freeze);
        unacknowledged(store -> store.write(CHANGED, OpenStore.entry(100_000), old));
        for (var gateway : List.of(reader, gateways.getLast())) {
            fails(ErrorCode.UNAVAILABLE, () -> gateway.ask(store -> store.read(CHANGED)));
            fails(ErrorCode.UNAVAILABLE, () -> gateway.ask(store -> store.list("team", "", "", 10)));
            assertEquals(unchanged, version(gateway, UNCHANGED));
            assertEquals(1, gateway.insist(store -> store.list("team", "un", "", 10)).size());
        }
        assertEquals(before, watched);

        replicas.forEach(ServerProcess::thaw);
        var seen = reader.insist(store -> store.read(CHANGED)).orElseThrow();
        assertEquals(100_000, seen.entry().value().size());
        Awaitility.await("the feed").until(() -> watched.contains(seen.version()));
        primary.close();
        assertEquals(seen.version(), version(reader, CHANGED));
    }

    @Test
    void aDeletionThatIsLostWithItsPrimaryIsNeverSeen(@TempDir Path folder) throws IOException {
        start(folder, 201, 2);
        var gateway = gateway(true);
        long version = write(gateway, CHANGED);
        Awaitility.await("the feed").until(() -> watched.contains(version));
        var before = List.copyOf(watched);
        var primary = primary();
        int other = 1 - members.indexOf(primary);

        // Unlike a kill, this lets the replica write all that it has to its file.
        members.get(other).redis().end();
        members.get(other).close();
        unacknowledged(store -> store.delete(CHANGED, version));
        fails(ErrorCode.UNAVAILABLE, () -> gateway.ask(store -> store.read(CHANGED)));
        assertEquals(before, watched);

        primary.close();
        members.set(other, RedisMember.start(vertx, ledger, folder.resolve("copy-" + other), network, other, 2));
        assertEquals(version, version(gateway, CHANGED), "the one copy that is left answers reads");
    }

    private void start(Path folder, int network, int copies) throws IOException {
        this.network = network;
        for (int ordinal = 0; ordinal < copies; ordinal++) {
            members.add(RedisMember.start(vertx, ledger, folder.resolve("copy-" + ordinal), network, ordinal, copies));
        }
        Awaitility.await("all copies").until(() -> members.stream().allMatch(RedisMember::ready));
    }

    private RedisMember primary() {
        var pod = Objects.requireNonNull(ledger.leadership().primary()).pod();
        return members.get(Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1)));
    }

    private OpenStore<RedisStore> gateway(boolean watching) {
        return gateway(watching, String.join(",", RedisMember.addresses(network, members.size())));
    }

    private OpenStore<RedisStore> gateway(boolean watching, String addresses) {
        var config = Fixtures.storeConfig(MemoryBackend.REDIS, addresses, 1, ServerProcess.PASSWORD,
                Duration.ofSeconds(5));
        var gateway = new OpenStore<>((own, context) -> {
            var store = new RedisStore(own, context, config, ledger, InstantSource.system());
            if (watching) {
                store.follow(new Watcher());
            }
            return store;
        });
        gateways.add(gateway);
        return gateway;
    }

    /**
     * Makes a change that is answered with Indeterminate. A gateway that has already missed the replicas refuses it, so a new one is used. It
     * knows only the primary, and so writes without waiting for a lease.
     */
    private void unacknowledged(Function<RedisStore, Future<?>> change) {
        var address = RedisMember.addresses(network, members.size()).get(members.indexOf(primary()));
        Awaitility.await("a change that only the primary has")
                .until(() -> assertThrows(SwarmException.class,
                        () -> gateway(false, address).ask(store -> change.apply(store).mapEmpty())).code(),
                        ErrorCode.INDETERMINATE::equals);
    }

    private static long write(OpenStore<RedisStore> gateway, EntryId id) {
        gateway.insist(store -> store.write(id, OpenStore.entry(8), EntryStore.NONE));
        return version(gateway, id);
    }

    private static long version(OpenStore<RedisStore> gateway, EntryId id) {
        return gateway.insist(store -> store.read(id)).map(Stored::version).orElse(EntryStore.NONE);
    }

    private static void fails(ErrorCode code, Executable call) {
        assertEquals(code, assertThrows(SwarmException.class, call).code());
    }

    private final class Watcher implements Changes {
        @Override
        public void changed(Changed change) {
            watched.add(change.version());
        }

        @Override
        public void missed() {
            watched.add(EntryStore.NONE);
        }

    }
}
