package io.claudeflow.swarm.memory.adapter.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.FakeLeadershipLedger;
import io.claudeflow.swarm.memory.port.Load;
import io.claudeflow.swarm.memory.port.OpenStore;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("NullAway.Init")
@Execution(ExecutionMode.CONCURRENT)
@Tag("fault")
@ExtendWith(VertxExtension.class)
class RedisFailoverIT {
    private static final AtomicInteger NETWORKS = new AtomicInteger();

    private final int network = NETWORKS.getAndIncrement();
    private Vertx vertx;
    private Context context;
    private final List<RedisMember> members = new ArrayList<>();
    private final FakeLeadershipLedger ledger = new FakeLeadershipLedger();
    private Path folder;
    private RedisStore store;
    private Load load;

    @BeforeEach
    void begin(Vertx vertx, @TempDir Path folder) {
        this.vertx = vertx;
        context = vertx.getOrCreateContext();
        this.folder = folder;
    }

    private void start(int copies) throws IOException {
        for (int ordinal = 0; ordinal < copies; ordinal++) {
            members.add(member("first", ordinal, copies));
        }
        store = new RedisStore(vertx, context, Fixtures.storeConfig(MemoryBackend.REDIS,
                String.join(",", RedisMember.addresses(network, copies)), copies / 2, ServerProcess.PASSWORD,
                Duration.ofSeconds(5)), ledger, InstantSource.system());
        load = new Load(vertx, context, store);
        context.runOnContext(_ -> store.start().onFailure(_ -> {}));
        load.start();
        load.goOn(1_000);
        awaitReady();
    }

    private RedisMember member(String volume, int ordinal, int copies, String... options) throws IOException {
        return RedisMember.start(vertx, ledger, folder.resolve(volume + "-" + ordinal), network, ordinal, copies,
                options);
    }

    private void awaitReady() {
        for (var member : members) {
            Awaitility.await("a copy that has everything").atMost(Duration.ofMinutes(5)).until(member::ready);
        }
    }

    private int primary() {
        var pod = Objects.requireNonNull(ledger.leadership().primary()).pod();
        return Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
    }

    @AfterEach
    void stop() {
        store.stop().await();
        members.forEach(RedisMember::close);
    }

    @Test
    void aKilledPrimaryIsReplaced() throws IOException {
        start(3);
        int first = primary();
        members.get(first).close();
        load.goOn(1_000);
        assertNotEquals(first, primary());
        load.stop().check("redis, primary and its supervisor killed");
    }

    @Test
    void aFrozenPrimaryThatComesBackAcknowledgesNothing() throws IOException {
        start(3);
        int first = primary();
        members.get(first).redis().freeze();
        load.goOn(1_000);
        members.get(first).redis().thaw();
        load.goOn(1_000);
        assertNotEquals(first, primary());
        awaitReady();
        load.stop().check("redis, primary frozen, and back");
    }

    @Test
    void aGatewayThatHasMissedAFailoverDoesNotReadTheFormerPrimary() throws IOException {
        start(3);
        var lagging = new FakeLeadershipLedger();
        lagging.write(lagging.read().result(), ledger.leadership()).await();
        var config = Fixtures.storeConfig(MemoryBackend.REDIS, String.join(",", RedisMember.addresses(network, 3)), 1,
                ServerProcess.PASSWORD, Duration.ofSeconds(5));
        try (var reader = new OpenStore<>(
                (its, on) -> new RedisStore(its, on, config, lagging, InstantSource.system()));
                var writer = new OpenStore<>(
                        (its, on) -> new RedisStore(its, on, config, ledger, InstantSource.system()))) {
            var id = new EntryId("test", "late");
            lagging.away(true);
            assertEquals(Optional.empty(), reader.insist(open -> open.read(id)));
            int first = primary();
            members.get(first).redis().freeze();
            Awaitility.await("another primary").until(() -> primary() != first);
            writer.insist(open -> open.write(id, OpenStore.entry(1), EntryStore.NONE));

            // Without the ledger, its supervisor does not demote it.
            ledger.away(true);
            members.get(first).redis().thaw();

            Awaitility.await()
                    .untilAsserted(
                            () -> assertTrue(assertThrows(SwarmException.class, () -> reader.ask(open -> open.read(id)))
                                    .getMessage()
                                    .contains("which copy of the memory leads")));
        }
        load.stop().check("redis, primary frozen, and back without a ledger");
    }

    /** Like a rollout: each copy is restarted when the previous one is ready. {@code -Dmemory.copy.seconds=60} makes each copy that slow. */
    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void everyCopyIsMadeAnewWithoutItsVolume(int copies) throws IOException {
        start(copies);
        for (int ordinal = copies - 1; ordinal >= 0; ordinal--) {
            members.get(ordinal).close();
            members.set(ordinal, member("second", ordinal, copies, "--rdb-key-save-delay",
                    String.valueOf(1_000_000L * Integer.getInteger("memory.copy.seconds", 2) / load.writes())));
            awaitReady();
        }
        load.goOn(1_000);
        load.stop().check("redis, " + copies + " copies made anew without their data");
    }

    /** Like an update from the release with Sentinels, with entries in memory only. */
    @ParameterizedTest
    @CsvSource({"2, false", "2, true", "3, false"})
    void entriesOutliveAnUpdateFromSentinels(int copies, boolean renewed) throws IOException {
        var hosts = RedisMember.addresses(network, copies).stream().map(host -> host.split(":")[0]).toList();
        var former = new ArrayList<SentinelRelease>();
        for (int ordinal = 0; ordinal < copies; ordinal++) {
            former.add(new SentinelRelease(folder.resolve("former-" + ordinal), hosts, ordinal, renewed));
        }
        // The gateway of that release knew the primary's address.
        var before = new RedisStore(vertx, context,
                Fixtures.storeConfig(MemoryBackend.REDIS, hosts.getFirst() + ":6379", copies / 2,
                        ServerProcess.PASSWORD, Duration.ofSeconds(5)),
                ledger, InstantSource.system());
        context.runOnContext(_ -> before.start().onFailure(_ -> {}));
        load = new Load(vertx, context, before);
        load.start();
        load.goOn(1_000);
        load.stop().check("redis with Sentinels, before its update");
        int written = entries(before);
        before.stop().await();
        for (int ordinal = copies - 1; ordinal >= 0; ordinal--) {
            former.get(ordinal).close();
            var made = member("updated", ordinal, copies);
            members.add(made);
            Awaitility.await("copy " + ordinal).until(made::ready);
        }
        store = new RedisStore(vertx, context, Fixtures.storeConfig(MemoryBackend.REDIS,
                String.join(",", RedisMember.addresses(network, copies)), copies / 2, ServerProcess.PASSWORD,
                Duration.ofSeconds(5)), ledger, InstantSource.system());
        context.runOnContext(_ -> store.start().onFailure(_ -> {}));
        Awaitility.await("the memory").until(store::connected);
        assertEquals(written, entries(store));
    }

    private int entries(RedisStore store) {
        int found = 0;
        var after = "";
        do {
            var from = after;
            var page = Promise.<List<Listed>>promise();
            context.runOnContext(_ -> store.list("load", "", from, 500).onComplete(page));
            var listed = page.future().await();
            found += listed.size();
            after = listed.isEmpty() ? "" : listed.getLast().id().key();
        } while (!after.isEmpty());
        return found;
    }

    @Test
    void withoutTheLedgerAPrimaryGoesOn() throws IOException {
        start(3);
        ledger.away(true);
        load.goOn(1_000);
        long epoch = ledger.leadership().epoch();
        ledger.away(false);
        load.goOn(1_000);
        assertEquals(epoch, ledger.leadership().epoch());
        load.stop().check("redis, without its ledger");
    }
}
