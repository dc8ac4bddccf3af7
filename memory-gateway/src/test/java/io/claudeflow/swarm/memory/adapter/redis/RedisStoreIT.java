package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.RedisProcess;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.EntryStoreContract;
import io.claudeflow.swarm.memory.port.FakeLeadershipLedger;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;

class RedisStoreIT extends EntryStoreContract {
    @Override
    protected ServerProcess server(Path folder) {
        return RedisProcess.start(folder, "--maxmemory", "8mb");
    }

    @Override
    protected EntryStore store(Vertx vertx, Context context, String address, Duration deadline) {
        return new RedisStore(vertx, context,
                Fixtures.storeConfig(MemoryBackend.REDIS, address, ServerProcess.PASSWORD, deadline),
                new FakeLeadershipLedger(), InstantSource.system());
    }
}
