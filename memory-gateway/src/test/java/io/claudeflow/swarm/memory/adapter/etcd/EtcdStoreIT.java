package io.claudeflow.swarm.memory.adapter.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.EtcdProcess;
import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.EntryStore.Step;
import io.claudeflow.swarm.memory.port.EntryStoreContract;
import io.claudeflow.swarm.memory.port.OpenStore;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf(value = "io.claudeflow.swarm.memory.EtcdProcess#installed", disabledReason = "no etcd on the PATH or in KUBEBUILDER_ASSETS")
@Tag("kube")
class EtcdStoreIT extends EntryStoreContract {
    @Override
    protected ServerProcess server(Path folder) {
        return EtcdProcess.start(folder, "--quota-backend-bytes=8388608");
    }

    @Override
    protected EntryStore store(Vertx vertx, Context context, String address, Duration deadline) {
        return new EtcdStore(vertx, Fixtures.storeConfig(MemoryBackend.ETCD, address, ServerProcess.PASSWORD, deadline),
                InstantSource.system());
    }

    @Test
    void whatIsOverwrittenNeverFillsIt() {
        for (int i = 0; i < 60; i++) {
            // On a slow disk the answer is Unavailable while etcd is compacted, but it is never MemoryFull.
            Awaitility.await()
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptionsMatching(
                            e -> e instanceof SwarmException known && known.code().equals(ErrorCode.UNAVAILABLE))
                    .until(() -> write("overwritten", 256 * 1_024).version() > 0);
        }
    }

    @Test
    void nobodyElseIsLetInAlsoWhenItHasLostItsData() throws IOException {
        assertEquals(400, askedByAnybody());
        write("lost", 1);
        server().close();
        Files.move(folder().resolve("etcd"), folder().resolve("lost"));
        server().restart();
        Awaitility.await().ignoreExceptionsInstanceOf(SwarmException.class).until(() -> write("new", 1).version() > 0);
        awaitTold("new");
        assertEquals(400, askedByAnybody());
    }

    @Test
    void anExpiringEntryIsWrittenAtOnceAlthoughItsLeaseWasLostWithTheData() throws IOException {
        var now = Instant.now();
        var entry = Entry.first(new Value("text/plain", new byte[1]), Labels.NONE, "agent/a", now,
                now.plus(Duration.ofHours(1)));
        var id = new EntryId("leases", "entry");
        try (var open = store(InstantSource.system())) {
            open.insist(store -> store.write(id, entry, EntryStore.NONE));
            server().close();
            Files.move(folder().resolve("etcd"), folder().resolve("with-leases"));
            server().restart();
            open.insist(EtcdStore::probe);
            assertTrue(open.ask(store -> store.write(id, entry, EntryStore.NONE)).isPresent());
        }
        Awaitility.await()
                .ignoreExceptionsInstanceOf(SwarmException.class)
                .until(() -> write("again", 1).version() > 0);
        awaitTold("again");
    }

    private OpenStore<EtcdStore> store(InstantSource clock) {
        return new OpenStore<>((vertx, _) -> new EtcdStore(vertx,
                Fixtures.storeConfig(MemoryBackend.ETCD, server().address(), ServerProcess.PASSWORD,
                        Duration.ofSeconds(5)),
                clock));
    }

    /** Like after a restart of etcd: the lease lasts longer than the entry. */
    @Test
    void whatHasExpiredGoesAlsoWhenItsLeaseBeganAnew() {
        var now = Instant.now();
        var id = new EntryId("expired", "entry");
        var entry = Entry.first(new Value("text/plain", new byte[1]), Labels.NONE, "agent/a", now,
                now.plus(Duration.ofHours(1)));
        try (var before = store(InstantSource.system())) {
            before.insist(store -> store.write(id, entry, EntryStore.NONE));
            assertTrue(before.ask(store -> store.read(id)).isPresent());
        }
        try (var later = store(InstantSource.fixed(now.plus(Duration.ofHours(2))))) {
            Awaitility.await().until(() -> later.insist(store -> store.read(id)).isEmpty());
        }
    }

    @Test
    void whatEtcdWillNeverTakeIsNotToBeAskedAgain() {
        try (var open = store(InstantSource.system())) {
            var steps = IntStream.range(0, 3)
                    .mapToObj(number -> new Step(new EntryId("large", "entry" + number), OpenStore.entry(700 << 10),
                            EntryStore.NONE))
                    .toList();
            var refused = assertThrows(SwarmException.class, () -> open.ask(store -> store.change(steps)));
            assertEquals(ErrorCode.INVALID, refused.code(), refused::getMessage);
        }
    }

    @Test
    void aProbeIsAnsweredAndLeavesNothing() {
        try (var open = store(InstantSource.system())) {
            open.insist(EtcdStore::probe);
            assertEquals(List.of(), open.ask(store -> store.list("probe", "", "", 1)));
        }
    }

    private int askedByAnybody() throws IOException {
        var range = HttpRequest.newBuilder(URI.create("http://" + server().address() + "/v3/kv/range"))
                .POST(BodyPublishers.ofString("{\"key\": \"YQ==\"}"))
                .build();
        try (var client = HttpClient.newHttpClient()) {
            return client.send(range, BodyHandlers.discarding()).statusCode();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
