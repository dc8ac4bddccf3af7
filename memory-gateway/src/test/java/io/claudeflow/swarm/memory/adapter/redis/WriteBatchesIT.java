package io.claudeflow.swarm.memory.adapter.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.RedisProcess;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.entry.Changed;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.port.Changes;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.FakeLeadershipLedger;
import io.claudeflow.swarm.memory.port.OpenStore;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.RedisUsers;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes that share a call of the script behave as they do alone. */
class WriteBatchesIT {
    private static final class Heard implements Changes {
        private final List<String> changes = new CopyOnWriteArrayList<>();

        @Override
        public void changed(Changed change) {
            changes.add(change.position() + " " + change.id() + " " + change.version() + " " + change.entry().get());
        }

        @Override
        public void missed() {
            changes.add("missed");
        }
    }

    private static OpenStore<RedisStore> open(ServerProcess redis, Heard heard) {
        return new OpenStore<>((vertx, context) -> {
            var store = new RedisStore(vertx, context, Fixtures.storeConfig(MemoryBackend.REDIS, redis.address(),
                    ServerProcess.PASSWORD, Duration.ofSeconds(5)), new FakeLeadershipLedger(), InstantSource.system());
            store.follow(heard);
            return store;
        });
    }

    private static Future<String> write(EntryStore store, String id, int bytes, long expected) {
        return store.write(EntryId.parse(id), OpenStore.entry(bytes), expected)
                .map(written -> written.isPresent() ? "written" : "conflict")
                .otherwise(cause -> ((SwarmException) cause).code().name());
    }

    @Test
    void eachWriteOfATurnHasItsOwnCondition(@TempDir Path folder) {
        try (var redis = RedisProcess.start(folder); var open = open(redis, new Heard())) {
            var outcomes = open.ask(store -> Future.all(write(store, "a/1", 1, EntryStore.NONE),
                    write(store, "a/1", 2, EntryStore.NONE), write(store, "a/2", 3, 7),
                    write(store, "b/1", 4, EntryStore.NONE)));

            assertEquals(List.of("written", "conflict", "conflict", "written"), outcomes.list());
            assertEquals(List.of(1), open.ask(store -> store.list("a", "", "", 10))
                    .stream()
                    .map(listed -> open.ask(store -> store.read(listed.id())).orElseThrow().entry().value().size())
                    .toList());
            assertEquals("b", open.ask(store -> store.namespaceAfter("a")));
        }
    }

    @Test
    void twoGatewaysReportTheSameChangesOnceAndInOrder(@TempDir Path folder) {
        var first = new Heard();
        var second = new Heard();
        try (var redis = RedisProcess.start(folder); var one = open(redis, first); var other = open(redis, second)) {
            for (int turn = 0; turn < 100; turn++) {
                var prefix = "team/" + turn + "/";
                var _ = (turn % 7 == 6 ? other : one).ask(store -> Future.all(IntStream.range(0, 5)
                        .mapToObj(number -> write(store, prefix + number % 4, 8, EntryStore.NONE))
                        .toList()));
            }

            Awaitility.await().until(() -> first.changes.size() >= 400 && second.changes.size() >= 400);
            assertEquals(IntStream.rangeClosed(1, 400).mapToObj(String::valueOf).toList(),
                    first.changes.stream().map(change -> change.split("-", 2)[0]).toList());
            assertEquals(first.changes, second.changes);
        }
    }

    @Test
    void aFullMemoryAcceptsOnlyTheChangesOfATurnThatFreeRoom(@TempDir Path folder) throws IOException {
        var users = Files.writeString(folder.resolve("with-admin.acl"),
                RedisUsers.acl(ServerProcess.PASSWORD).strip() + "\nuser admin on nopass ~* +@all\n");
        try (var redis = RedisProcess.start(folder, "--aclfile", users.toString());
                var open = open(redis, new Heard())) {
            long shrunk = version(open, "team/shrunk", 10_000);
            long deleted = version(open, "team/deleted", 8);
            RefusedWritesIT.administer(redis, "CONFIG SET maxmemory 1");

            var outcomes = open.ask(store -> Future.all(store.delete(EntryId.parse("team/deleted"), deleted),
                    write(store, "team/shrunk", 8, shrunk), write(store, "team/new", 8, EntryStore.NONE)));

            assertEquals(List.of(true, "written", MemoryCodes.FULL.name()), outcomes.list());
        }
    }

    private static long version(OpenStore<RedisStore> open, String id, int bytes) {
        return open.ask(store -> store.write(EntryId.parse(id), OpenStore.entry(bytes), EntryStore.NONE))
                .orElseThrow()
                .version();
    }
}
