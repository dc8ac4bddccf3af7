package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Checks whether the other copies are running. While none of them is, a copy that waits for them must not block a rollout, because the
 * others may need that rollout to start, for example after a wrong image.
 */
final class OtherReplicas {
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(10);
    private static final long PERIOD_MS = 1_000;

    private final Vertx vertx;
    private final List<SocketAddress> addresses;
    private final BooleanSupplier waiting;
    private final NetClient client;
    private long timer;
    private volatile long heard = System.nanoTime();

    /** @param waiting whether this copy waits for others */
    OtherReplicas(Vertx vertx, SupervisorConfig config, BooleanSupplier waiting) {
        this.vertx = vertx;
        this.waiting = waiting;
        addresses = config.others()
                .stream()
                .map(copy -> SocketAddress.inetSocketAddress(MemoryBackend.REDIS.port(), copy.host()))
                .toList();
        client = vertx.createNetClient(new NetClientOptions().setConnectTimeout((int) PERIOD_MS));
    }

    void start() {
        timer = AlignedTimers.every(vertx, PERIOD_MS, this::look);
    }

    void stop() {
        vertx.cancelTimer(timer);
        client.close().onFailure(_ -> {});
    }

    private void look() {
        if (!waiting.getAsBoolean()) {
            heard = System.nanoTime();
            return;
        }
        Future.any(
                addresses.stream().map(address -> client.connect(address).compose(socket -> socket.close())).toList())
                .onSuccess(_ -> heard = System.nanoTime())
                .onFailure(_ -> {});
    }

    /** Whether this copy waits for others and none of them has been running for a while. Any thread. */
    boolean gone() {
        return waiting.getAsBoolean() && System.nanoTime() - heard > LONG_ENOUGH.toNanos();
    }
}
