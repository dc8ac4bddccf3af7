package io.claudeflow.swarm.mesh.task;

import io.claudeflow.swarm.kit.tls.Certificates;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Configuration of a task client.
 *
 * @param endpoints    of replicas, in the order in which they are tried; at least one
 * @param token        read for each new stream, must not block; a renewed token is used from the next stream on
 * @param session      chosen once per client, a UUID in lower case
 * @param patience     how long a request may wait for its acceptance before it fails as Indeterminate or Unavailable
 * @param certificates the trusted CA certificates; none: the replicas do not use TLS
 * @param waiting      the number of requests that may wait for credit; further ones fail as Exhausted
 */
public record TasksClientConfig(List<SocketAddress> endpoints, Supplier<String> token, String session,
        Duration patience,
        Certificates certificates, int waiting) {
    public TasksClientConfig {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("endpoints: is empty; name at least one replica");
        }
    }

    /** A new session with one minute of patience. */
    public static TasksClientConfig of(List<SocketAddress> endpoints, Supplier<String> token,
            Certificates certificates) {
        return new TasksClientConfig(endpoints, token, UUID.randomUUID().toString(), Duration.ofMinutes(1),
                certificates,
                65_536);
    }

    @Override
    public String toString() {
        return "TasksClientConfig[endpoints=" + endpoints + ", session=" + session + ", token=****]";
    }
}
