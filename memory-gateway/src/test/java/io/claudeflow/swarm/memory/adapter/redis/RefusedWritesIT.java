package io.claudeflow.swarm.memory.adapter.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.RedisProcess;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.FakeLeadershipLedger;
import io.claudeflow.swarm.memory.port.OpenStore;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.RedisUsers;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Redis that takes no writes fails only the writes of a batch, and keeps its connection. */
@Tag("fault")
class RefusedWritesIT {
    private static final EntryId ID = new EntryId("team", "note");

    @ParameterizedTest
    @ValueSource(strings = {"NOREPLICAS", "MISCONF"})
    void readsBesideARefusedDeleteOrSweepAreAnswered(String refusal, @TempDir Path folder) throws IOException {
        var users = Files.writeString(folder.resolve("with-admin.acl"),
                RedisUsers.acl(ServerProcess.PASSWORD).strip() + "\nuser admin on nopass ~* +@all\n");
        try (var redis = RedisProcess.start(folder, "--aclfile", users.toString());
                var open = open(redis)) {
            var entry = OpenStore.entry(8);
            long version = open.ask(store -> store.write(ID, entry, EntryStore.NONE)).orElseThrow().version();
            var expiry = Instant.now().plusSeconds(1);
            open.ask(store -> store.write(new EntryId("team", "brief"),
                    Entry.first(entry.value(), Labels.NONE, "agent/a", Instant.EPOCH, expiry), EntryStore.NONE));
            // A snapshot cannot take the place of a folder.
            Files.createDirectory(folder.resolve("dump.rdb"));
            administer(redis,
                    refusal.equals("MISCONF")
                            ? "CONFIG SET save \"1 0\"\r\nBGSAVE"
                            : "CONFIG SET min-replicas-to-write 1");
            Awaitility.await(refusal).until(() -> administer(redis, "DEL nothing").contains(refusal));

            Awaitility.await("sweeps of the expired entry").pollInterval(Duration.ofMillis(20)).until(() -> {
                var answers = open.ask(store -> Future.all(store.change(List.of(new EntryStore.Step(ID, null, version)))
                        .map("deleted")
                        .otherwise(Throwable::toString), store.read(ID).map(Optional::isPresent)));
                assertTrue(answers.<String>resultAt(0).matches("(?s)Unavailable: .*" + refusal + ".*"),
                        answers.list().toString());
                assertEquals(true, answers.resultAt(1));
                return Instant.now().isAfter(expiry.plusSeconds(2));
            });
        }
    }

    @Test
    void aFullVolumeIsAFullMemoryUntilThereIsRoom(@TempDir Path folder) throws IOException, InterruptedException {
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=256k", "tmpfs", folder.toString()),
                "only root on Linux can make a small volume");
        try (var redis = RedisProcess.start(folder, "--appendonly", "yes"); var open = open(redis)) {
            open.ask(store -> store.write(ID, OpenStore.entry(8), EntryStore.NONE));
            var filler = folder.resolve("filler");
            assertThrows(IOException.class, () -> Files.write(filler, new byte[256 << 10]));
            Callable<String> write = () -> open.ask(store -> store
                    .write(new EntryId("team", UUID.randomUUID().toString()), OpenStore.entry(8_192), EntryStore.NONE)
                    .map("written")
                    .otherwise(Throwable::toString));

            assertEquals(MemoryCodes.full().toString(),
                    Awaitility.await().until(write, answer -> !answer.equals("written")));
            assertTrue(open.ask(store -> store.read(ID)).isPresent());
            Files.delete(filler);
            Awaitility.await().until(write, "written"::equals);
        } finally {
            run("umount", "--lazy", folder.toString());
        }
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }

    private static OpenStore<RedisStore> open(ServerProcess redis) {
        return new OpenStore<>((vertx, context) -> new RedisStore(vertx, context,
                Fixtures.storeConfig(MemoryBackend.REDIS, redis.address(), ServerProcess.PASSWORD,
                        Duration.ofSeconds(5)),
                new FakeLeadershipLedger(), InstantSource.system()));
    }

    static String administer(ServerProcess redis, String commands) throws IOException {
        var address = redis.address().split(":");
        try (var socket = new Socket(address[0], Integer.parseInt(address[1]))) {
            socket.getOutputStream()
                    .write(("AUTH admin any\r\n" + commands + "\r\nQUIT\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
