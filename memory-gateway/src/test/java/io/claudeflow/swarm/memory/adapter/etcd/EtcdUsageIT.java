package io.claudeflow.swarm.memory.adapter.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.EtcdProcess;
import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.OpenStore;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@EnabledIf(value = "io.claudeflow.swarm.memory.EtcdProcess#installed", disabledReason = "no etcd on the PATH or in KUBEBUILDER_ASSETS")
@Tag("kube")
class EtcdUsageIT {
    private static final int MIB = 1 << 20;
    private static final int ENTRIES = 10;

    @Test
    void theExactUsageFollowsEachWriteAndDeletion(@TempDir Path folder) {
        // Without its timer, etcd commits only when it is forced to, so the speed of the machine does not matter.
        try (var server = EtcdProcess.start(folder, "--backend-batch-interval=1h");
                var open = open(server)) {
            var versions = new ArrayList<Long>();
            for (int n = 0; n < ENTRIES; n++) {
                var id = id(n);
                versions.add(open.ask(store -> store.write(id, OpenStore.entry(MIB), EntryStore.NONE))
                        .orElseThrow()
                        .version());
                assertEquals(n + 1, usedMib(open));
            }
            for (int n = 0; n < ENTRIES; n++) {
                var id = id(n);
                long version = versions.get(n);
                open.ask(store -> store.delete(id, version).compose(_ -> store.compact()));
                assertEquals(ENTRIES - n - 1, usedMib(open));
            }
        }
    }

    @Test
    @Tag("thorough")
    void deletingAFewPercentOfAFullEtcdMakesRoom(@TempDir Path folder) {
        int quota = 16 * MIB;
        var entry = OpenStore.entry(32 << 10);
        try (var server = EtcdProcess.start(folder, "--quota-backend-bytes=" + quota); var open = open(server)) {
            var versions = new ArrayDeque<Long>();
            var refused = assertThrows(SwarmException.class, () -> {
                for (int n = 0; n < 1_000; n++) {
                    var id = id(n);
                    // The measurement makes etcd commit, so that its file does not grow far beyond the quota.
                    versions.add(
                            open.ask(store -> store.exactUsage().compose(_ -> store.write(id, entry, EntryStore.NONE)))
                                    .orElseThrow()
                                    .version());
                }
            });
            assertEquals(MemoryCodes.FULL, refused.code(), refused::getMessage);

            for (int n = 0; open.ask(EtcdStore::exactUsage).usedBytes() > quota * 95L / 100; n++) {
                var id = id(n);
                long version = versions.remove();
                open.ask(store -> store.delete(id, version).compose(_ -> store.compact()));
            }

            assertTrue(open.insist(store -> store.write(id(-1), entry, EntryStore.NONE)).isPresent());
        }
    }

    @Test
    @Tag("thorough")
    void aMeasurementOfAFrozenEtcdEndsWithUnavailable(@TempDir Path folder) {
        try (var server = EtcdProcess.start(folder); var open = open(server)) {
            open.ask(store -> store.write(id(0), OpenStore.entry(MIB), EntryStore.NONE));
            server.freeze();
            var late = assertThrows(SwarmException.class, () -> usedMib(open));
            server.thaw();

            assertEquals(ErrorCode.UNAVAILABLE, late.code());
            assertTrue(late.getMessage().contains("has not reported in time"), late::getMessage);
            assertEquals(1, usedMib(open));
        }
    }

    private static OpenStore<EtcdStore> open(ServerProcess server) {
        return new OpenStore<>((vertx, _) -> new EtcdStore(vertx, Fixtures.storeConfig(MemoryBackend.ETCD,
                server.address(), ServerProcess.PASSWORD, Duration.ofSeconds(30)), InstantSource.system()));
    }

    private static EntryId id(int n) {
        return new EntryId("user", "entry" + n);
    }

    private static long usedMib(OpenStore<EtcdStore> open) {
        return open.ask(EtcdStore::exactUsage).usedBytes() / MIB;
    }
}
