package io.claudeflow.swarm.memory;

import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.memory.port.StoreConfig;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import java.time.Duration;

/** Creates the records of this module's tests, with empty values for the components that most tests do not need. */
public final class Fixtures {
    private Fixtures() {}

    /** A single server without replicas. */
    public static StoreConfig storeConfig(MemoryBackend backend, String address, String password, Duration deadline) {
        return new StoreConfig(backend, address, 0, password, deadline, TimeoutScale.UNCHANGED);
    }

    public static StoreConfig storeConfig(MemoryBackend backend, String address, int replicas, String password,
            Duration deadline) {
        return new StoreConfig(backend, address, replicas, password, deadline, TimeoutScale.UNCHANGED);
    }
}
