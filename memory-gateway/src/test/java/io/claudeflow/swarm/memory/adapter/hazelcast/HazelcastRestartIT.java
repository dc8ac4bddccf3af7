package io.claudeflow.swarm.memory.adapter.hazelcast;

import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.HazelcastProcess;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.RestartContract;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Not with a single member, which has no backups and so loses its entries. */
@Tag("thorough")
class HazelcastRestartIT extends RestartContract {
    static IntStream sizes() {
        return IntStream.of(2, 3);
    }

    @Override
    protected List<HazelcastProcess> start(Path folder, int members) {
        return HazelcastProcess.start(folder, 64 << 20,
                IntStream.rangeClosed(1, members).mapToObj(host -> "127.48.1." + host).toList());
    }

    @Override
    protected void awaitReady(ServerProcess member) {
        ((HazelcastProcess) member).awaitReady();
    }

    @Override
    protected EntryStore store(Vertx vertx, Context context, String addresses, Duration deadline) {
        return new HazelcastStore(vertx, context,
                Fixtures.storeConfig(MemoryBackend.HAZELCAST, addresses, ServerProcess.PASSWORD, deadline),
                InstantSource.system());
    }
}
