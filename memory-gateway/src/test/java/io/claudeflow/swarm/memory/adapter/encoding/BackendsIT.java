package io.claudeflow.swarm.memory.adapter.encoding;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.memory.EtcdProcess;
import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.HazelcastProcess;
import io.claudeflow.swarm.memory.RedisProcess;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.access.Quotas;
import io.claudeflow.swarm.memory.adapter.codec.FindingJson;
import io.claudeflow.swarm.memory.adapter.etcd.EtcdStore;
import io.claudeflow.swarm.memory.adapter.hazelcast.HazelcastStore;
import io.claudeflow.swarm.memory.adapter.log.AuditLog;
import io.claudeflow.swarm.memory.adapter.redis.RedisStore;
import io.claudeflow.swarm.memory.adapter.walk.EntryPages;
import io.claudeflow.swarm.memory.artifact.SavedFiles;
import io.claudeflow.swarm.memory.cache.CachePolicy;
import io.claudeflow.swarm.memory.cache.NearCache;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.knowledge.Finding;
import io.claudeflow.swarm.memory.knowledge.Findings;
import io.claudeflow.swarm.memory.knowledge.Votes;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.FakeLeadershipLedger;
import io.claudeflow.swarm.memory.port.OpenStore;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.mesh.backup.PartTransfer;
import io.claudeflow.swarm.mesh.hivemind.DecisionState;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Backups and findings in each backend. */
@Tag("thorough")
@EnabledIf(value = "io.claudeflow.swarm.memory.EtcdProcess#installed", disabledReason = "no etcd on the PATH or in KUBEBUILDER_ASSETS")
class BackendsIT {
    private static final InstantSource CLOCK = InstantSource.system();
    private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");
    private static final Key KEY = Key.of("k".repeat(32).getBytes(StandardCharsets.UTF_8));
    private static final int ENTRIES = 1_100;

    private final Instant expires = Instant.now().plus(Duration.ofHours(1)).truncatedTo(ChronoUnit.SECONDS);
    @TempDir
    private Path folder = Path.of("");

    /** Runs a test with a new server. */
    private void with(MemoryBackend backend, Consumer<OpenStore<EntryStore>> test) throws IOException {
        var own = Files.createTempDirectory(folder, "server");
        try (ServerProcess server = switch (backend) {
            case REDIS -> RedisProcess.start(own);
            case ETCD -> EtcdProcess.start(own);
            case HAZELCAST -> HazelcastProcess.start(own, 64 << 20);
        }) {
            var config = Fixtures.storeConfig(backend, server.address(), ServerProcess.PASSWORD,
                    Duration.ofSeconds(20));
            try (var store = new OpenStore<EntryStore>((vertx, context) -> switch (backend) {
                case REDIS -> new RedisStore(vertx, context, config, new FakeLeadershipLedger(), CLOCK);
                case ETCD -> new EtcdStore(vertx, config, CLOCK);
                case HAZELCAST -> new HazelcastStore(vertx, context, config, CLOCK);
            })) {
                test.accept(store);
            }
        }
    }

    private static EncodedStore encoded(EntryStore backend) {
        var keys = new Keyring(CLOCK);
        keys.replace(List.of(KEY));
        return new EncodedStore(backend, keys, true, (_, _) -> {});
    }

    private static EntryId id(MemoryBackend source, int number) {
        return new EntryId(source.name().toLowerCase(Locale.ROOT) + "-" + number % 2, "größe/" + number);
    }

    /** Some are large, some encrypted, and some expire. */
    private Entry entry(int number) {
        var bytes = new byte[number % 100 == 0 ? 300_000 : number];
        new Random(number).nextBytes(bytes);
        return Entry.first(new Value("application/octet-stream", bytes),
                new Labels("note", List.of("tag"), List.of("agent/b"), Labels.ORDINARY, null, number % 3 == 0),
                "agent/a",
                CREATED, number % 5 == 0 ? expires : null);
    }

    @Test
    void theEntriesOfEachBackendAreRestoredIntoEachBackend() throws IOException {
        var pages = new ArrayList<PartTransfer.Page>();
        for (var source : MemoryBackend.values()) {
            with(source, store -> {
                store.insistOnEach(ENTRIES,
                        (backend, n) -> encoded(backend).write(id(source, n), entry(n), EntryStore.NONE));
                for (var next = ""; next != null; next = pages.getLast().next()) {
                    var cursor = next;
                    pages.add(store.ask(backend -> new EntryPages(backend, new SavedFiles(null), CLOCK).read(cursor)));
                }
            });
        }
        assertEquals(3 * ENTRIES, pages.stream().mapToLong(PartTransfer.Page::items).sum());
        for (var target : MemoryBackend.values()) {
            with(target, store -> {
                // A restore that was interrupted begins again.
                Stream.concat(pages.stream().limit(2), pages.stream())
                        .forEach(page -> store.ask(
                                backend -> new EntryPages(backend, new SavedFiles(null), CLOCK)
                                        .write(new PartTransfer.Import(0, page.bytes(), false, null, false))));
                for (var source : MemoryBackend.values()) {
                    assertEntries(store.insistOnEach(ENTRIES, (backend, n) -> encoded(backend).read(id(source, n))),
                            source + " to " + target);
                }
            });
        }
    }

    private void assertEntries(List<Optional<Stored>> read, String pair) {
        for (int n = 0; n < ENTRIES; n++) {
            var wanted = entry(n);
            var found = read.get(n).orElseThrow().entry();
            assertArrayEquals(wanted.value().bytes(), found.value().bytes(), pair);
            assertEquals(Arrays.asList(wanted.labels(), wanted.owner(), wanted.created(), wanted.expires()),
                    Arrays.asList(found.labels(), found.owner(), found.created(), found.expires()), pair);
        }
    }

    @ParameterizedTest
    @EnumSource(MemoryBackend.class)
    void concurrentReviewsThroughTwoGatewaysAreAllKept(MemoryBackend backend) throws IOException {
        with(backend, store -> {
            var gateways = store.ask(open -> Future.succeededFuture(List.of(findings(open), findings(open))));
            var finding = new Finding("The disk is full", null, null, "agent/author", null, null, List.of(), List.of(),
                    null);
            store.insist(_ -> gateways.getFirst().add(agent("author"), finding, false));
            assertEquals(50, store.ask(_ -> Future.all(IntStream.range(0, 50)
                    .mapToObj(
                            n -> gateways.get(n % 2).review(agent("a" + n), finding.id(), Finding.Status.CONFIRMED, ""))
                    .toList())).size());
            assertEquals(50, store.ask(open -> findings(open).get(finding.id())).finding().reviews().size());
        });
    }

    private static Caller agent(String name) {
        return new Caller.Agent(name, Set.of(name));
    }

    private static Findings findings(EntryStore backend) {
        var cache = new NearCache(encoded(backend), CachePolicy.LRU, 1 << 20, System::nanoTime);
        return new Findings(new Memory(cache, new Quotas(1 << 20), new AuditLog(), CLOCK), new FindingJson(),
                new NoVotes(), CLOCK);
    }

    private static final class NoVotes implements Votes {
        @Override
        public Future<Void> propose(String id, String creator, String question) {
            throw new AssertionError();
        }

        @Override
        public Future<DecisionState> read(String id) {
            throw new AssertionError();
        }

        @Override
        public Future<?> pause() {
            throw new AssertionError();
        }
    }
}
