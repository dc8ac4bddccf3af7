package io.claudeflow.swarm.memory.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.RedisProcess;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.adapter.redis.RedisStore;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.EntryStoreContract;
import io.claudeflow.swarm.memory.port.FakeLeadershipLedger;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A cached store fulfils the contract of stores, and never returns an outdated entry. */
class NearCacheIT extends EntryStoreContract {
    private @Nullable EntryStore redis;

    @Override
    protected ServerProcess server(Path folder) {
        return RedisProcess.start(folder, "--maxmemory", "8mb");
    }

    @Override
    protected EntryStore store(Vertx vertx, Context context, String address, Duration deadline) {
        var store = new RedisStore(vertx, context,
                Fixtures.storeConfig(MemoryBackend.REDIS, address, ServerProcess.PASSWORD, deadline),
                new FakeLeadershipLedger(),
                InstantSource.system());
        redis = store;
        return new NearCache(store, CachePolicy.LRU, 4 << 20, () -> 0);
    }

    @Test
    void anEntryIsAskedForOnce() {
        write("asked", 100);
        Awaitility.await().untilAsserted(() -> assertSame(read("asked"), read("asked")));
    }

    @Test
    void whatAnotherGatewayChangesIsSeen() {
        write("shared", 100);
        long changed = write(Objects.requireNonNull(redis), "shared", 200).version();
        assertEquals(changed, read("shared").version());
    }
}
