package io.claudeflow.swarm.memory.adapter.encoding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.RedisProcess;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.adapter.redis.RedisStore;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.FakeLeadershipLedger;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Two gateways with one Redis, and a new key. */
@ExtendWith(VertxExtension.class)
class RotationIT {
    private static final int ENTRIES = 450;
    private static final Key OLD = Key.of("o".repeat(32).getBytes(StandardCharsets.UTF_8));
    private static final Key NEW = Key.of("n".repeat(32).getBytes(StandardCharsets.UTF_8));
    private static final Key LOST = Key.of("l".repeat(32).getBytes(StandardCharsets.UTF_8));

    private Vertx vertx;
    private volatile Instant now = Instant.now();
    private RedisProcess redis;
    private Gateway first;
    private Gateway second;

    /** The layers of a gateway between HTTP server and Redis. */
    private final class Gateway {
        private final Context context = vertx.getOrCreateContext();
        private final Keyring keys = new Keyring(() -> now);
        private final EncodedStore store;
        private final Rotation rotation;

        Gateway() {
            var config = Fixtures.storeConfig(MemoryBackend.REDIS, redis.address(), ServerProcess.PASSWORD,
                    Duration.ofSeconds(3));
            var backend = new RedisStore(vertx, context, config, new FakeLeadershipLedger(), InstantSource.system());
            store = new EncodedStore(backend, keys, false, (_, _) -> {});
            rotation = new Rotation(context, store, keys, () -> now);
            ask(store::start);
            Awaitility.await().until(store::connected);
        }

        <T> T ask(Supplier<Future<T>> question) {
            Promise<T> answer = Promise.promise();
            context.runOnContext(_ -> question.get().onComplete(answer));
            return answer.future().await();
        }

        void have(Key... present) {
            ask(() -> {
                keys.replace(List.of(present));
                return Future.succeededFuture();
            });
        }

        Stored write(int number, long expected) {
            var labels = new Labels("", List.of(), List.of(), Labels.ORDINARY, null, true);
            var entry = Entry.first(value(number), labels, "agent/a", now, null);
            return ask(() -> store.write(id(number), entry, expected)).orElseThrow();
        }

        /** The keys that the entries use. */
        Set<String> needed() {
            var needed = new HashSet<String>();
            for (int n = 0; n < ENTRIES; n++) {
                var id = id(n);
                var listed = ask(() -> store.list(id.namespace(), id.key(), "", 1)).getFirst();
                needed.add(Objects.requireNonNull(listed.stored().entry().value().encoding()).key());
            }
            return needed;
        }
    }

    private static EntryId id(int number) {
        return new EntryId("space-" + number % 3, "entry-%04d".formatted(number));
    }

    private static Value value(int number) {
        return new Value("text/plain", ("secret " + number).getBytes(StandardCharsets.UTF_8));
    }

    @BeforeEach
    void start(Vertx vertx, @TempDir Path folder) {
        this.vertx = vertx;
        redis = RedisProcess.start(folder);
        first = new Gateway();
        second = new Gateway();
        first.have(OLD);
        second.have(OLD);
        for (int n = 0; n < ENTRIES; n++) {
            first.write(n, EntryStore.NONE);
        }
    }

    @AfterEach
    void stop() {
        first.ask(first.rotation::stop);
        second.ask(second.rotation::stop);
        first.ask(first.store::stop);
        second.ask(second.store::stop);
        redis.close();
    }

    @Test
    void everyEntryComesToNeedTheNewestKeyAlone() {
        first.have(NEW, OLD);
        second.have(NEW, OLD);
        now = now.plus(Keyring.SETTLING);
        first.ask(first.rotation::start);
        Awaitility.await("the first half").until(() -> first.needed().size() == 2);
        first.ask(first.rotation::stop);
        assertEquals(2, first.needed().size(), "it was interrupted");

        second.ask(second.rotation::start);
        var third = new Gateway();
        third.have(NEW, OLD);
        now = now.plus(Keyring.SETTLING);
        third.ask(third.rotation::start);
        second.write(7, second.ask(() -> second.store.read(id(7))).orElseThrow().version());
        Awaitility.await().until(() -> second.needed().equals(Set.of(NEW.id())));
        Awaitility.await().until(() -> second.rotation.outdated() == 0 && third.rotation.outdated() == 0);
        third.ask(third.rotation::stop);
        third.ask(third.store::stop);

        first.have(NEW);
        for (int n = 0; n < ENTRIES; n++) {
            var id = id(n);
            assertEquals(value(n), first.ask(() -> first.store.read(id)).orElseThrow().entry().value());
        }
    }

    @Test
    void entriesThatARestoreHasWrittenWithOlderKeysAreRenewedOnceTheirKeysAreThere() {
        first.have(NEW, OLD);
        now = now.plus(Keyring.SETTLING);
        first.ask(first.rotation::start);
        Awaitility.await()
                .until(() -> first.ask(() -> Future.succeededFuture(first.rotation.progress()))
                        .equals(new MemoryReply.Encryption(true, true, 0)));
        var versions = IntStream.of(0, 1)
                .mapToLong(n -> first.ask(() -> first.store.read(id(n))).orElseThrow().version())
                .toArray();
        second.write(0, versions[0]);
        second.have(LOST);
        second.write(1, versions[1]);
        assertEquals(Set.of(NEW.id(), OLD.id(), LOST.id()), first.needed());

        first.rotation.again();
        Awaitility.await()
                .until(() -> first.needed().equals(Set.of(NEW.id(), LOST.id())) && first.rotation.outdated() == 1);
        first.have(NEW, OLD, LOST);

        Awaitility.await().until(() -> first.needed().equals(Set.of(NEW.id())));
    }

    @Test
    void whatNobodyCanReadIsLeftAndCounted() {
        first.have(LOST);
        first.write(0, first.ask(() -> first.store.read(id(0))).orElseThrow().version());
        first.have(NEW, OLD);
        now = now.plus(Keyring.SETTLING);
        first.ask(first.rotation::start);
        Awaitility.await().until(() -> first.needed().size() == 2);
        Awaitility.await().until(() -> first.rotation.outdated() == 1);
        assertTrue(first.needed().equals(Set.of(NEW.id(), LOST.id())));
    }
}
