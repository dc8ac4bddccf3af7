package io.claudeflow.swarm.memory.adapter.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.HazelcastProcess;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.EntryStoreContract;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("thorough")
class HazelcastStoreIT extends EntryStoreContract {
    @Override
    protected ServerProcess server(Path folder) {
        return HazelcastProcess.start(folder, 8 << 20);
    }

    @Override
    protected EntryStore store(Vertx vertx, Context context, String address, Duration deadline) {
        return new HazelcastStore(vertx, context,
                Fixtures.storeConfig(MemoryBackend.HAZELCAST, address, ServerProcess.PASSWORD, deadline),
                InstantSource.system());
    }

    /** Hazelcast has no transactions, so the store must reject them. */
    @Test
    @Override
    protected void severalStepsAreTakenAtOnceOrNotAtAll() {
        var refused = assertThrows(SwarmException.class, super::severalStepsAreTakenAtOnceOrNotAtAll);
        assertEquals(MemoryCodes.NOT_SUPPORTED, refused.code());
    }
}
