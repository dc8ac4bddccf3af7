package io.claudeflow.swarm.memory.port;

import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import java.time.Duration;
import java.util.List;

/**
 * The backend of the shared memory and how to reach it.
 *
 * @param address  {@code host:port}; several are separated by commas: the members of an etcd, or the copies of a Redis
 * @param replicas the number of replicas that must have a write before it is acknowledged, unless the backend decides that itself
 * @param password of the gateway; letters and digits
 * @param deadline the timeout of a call
 * @param timeoutScale with the backend while there are no requests
 */
public record StoreConfig(MemoryBackend backend, String address, int replicas, String password, Duration deadline,
        TimeoutScale timeoutScale) {
    /** Each as {@code host:port}. */
    public List<String> addresses() {
        return List.of(address.split(","));
    }

    @Override
    public String toString() {
        return "StoreConfig[backend=" + backend + ", address=" + address + ", replicas=" + replicas
                + ", password=****, deadline=" + deadline
                + "]";
    }
}
