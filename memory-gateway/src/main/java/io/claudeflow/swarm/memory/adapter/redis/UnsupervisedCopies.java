package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.memory.adapter.redis.SupervisorConfig.Other;
import io.claudeflow.swarm.memory.port.LeadershipLedger;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.memory.RedisUsers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.Request;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes over copies without a supervisor, during an update from a release in which Sentinels chose the primary. A StatefulSet update
 * replaces the pod with the highest ordinal first. That pod then disables the Sentinels and supervises the other copies until they are
 * replaced too.
 */
final class UnsupervisedCopies {
    private static final Logger LOG = LoggerFactory.getLogger(UnsupervisedCopies.class);
    private static final String MONITORED = "memory";
    private static final Duration DEADLINE = Duration.ofSeconds(1);
    private static final long PERIOD_MS = 1_000;

    private final Vertx vertx;
    private final SupervisorConfig config;
    private final LeadershipLedger ledger;
    private final NetClient client;
    private final Map<Other, Supervised> supervised = new HashMap<>();
    private boolean stopped;

    /** @param address the pod's IP address, because a Redis may not resolve the names that this process resolves */
    private record Supervised(String address, CopySupervisor supervisor) {}

    UnsupervisedCopies(Vertx vertx, SupervisorConfig config, LeadershipLedger ledger) {
        this.vertx = vertx;
        this.config = config;
        this.ledger = ledger;
        client = vertx.createNetClient(new NetClientOptions().setConnectTimeout((int) DEADLINE.toMillis()));
    }

    void start() {
        if (config.last()) {
            config.others().forEach(this::look);
        }
    }

    void stop() {
        stopped = true;
        supervised.values().forEach(copy -> copy.supervisor().stop());
        client.close().onFailure(_ -> {});
    }

    /** Checks a copy: it has either a Sentinel or a supervisor. */
    private void look(Other copy) {
        if (stopped) {
            return;
        }
        client.connect(MeshPorts.SENTINEL, copy.host())
                .compose(socket -> socket.close().map(socket.remoteAddress().hostAddress()))
                .compose(address -> unwatch(address).onSuccess(_ -> supervise(copy, address)))
                .map(false)
                .recover(_ -> replaced(copy))
                .onComplete(replaced -> {
                    if (replaced.succeeded() && replaced.result()) {
                        release(copy);
                    } else {
                        vertx.setTimer(PERIOD_MS, _ -> look(copy));
                    }
                });
    }

    /** Whether the copy runs this release, and so has a supervisor. */
    private Future<Boolean> replaced(Other copy) {
        var redis = redis(copy.pod(), copy.host(), RedisUsers.SUPERVISOR);
        return redis.look().map(true).otherwise(false).onComplete(_ -> redis.close());
    }

    private Future<?> unwatch(String address) {
        var sentinel = Redis.createClient(vertx,
                Login.to(ServerAddress.at(address, MeshPorts.SENTINEL), RedisUsers.GATEWAY, config.password(),
                        DEADLINE));
        return sentinel.connect()
                // Fails when the Sentinel has already removed it.
                .compose(connection -> connection.send(Request.cmd(Command.SENTINEL).arg("REMOVE").arg(MONITORED))
                        .otherwiseEmpty())
                .timeout(DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
                .onComplete(_ -> sentinel.close().onFailure(_ -> {}));
    }

    private void supervise(Other copy, String address) {
        var before = supervised.get(copy);
        if (before != null && before.address().equals(address)) {
            return;
        }
        release(copy);
        LOG.atInfo().addKeyValue("redis", copy.pod()).log("supervising a copy of an older release");
        var supervisor = new CopySupervisor(vertx, redis(copy.pod(), address, RedisUsers.SENTINEL), ledger,
                config.copies().size(), other -> redis(other, other, RedisUsers.SENTINEL), () -> {},
                config.timeoutScale());
        supervised.put(copy, new Supervised(address, supervisor));
        supervisor.start();
    }

    private void release(Other copy) {
        var former = supervised.remove(copy);
        if (former != null) {
            former.supervisor().stop();
        }
    }

    private RedisAdminClient redis(String pod, String address, String user) {
        return new RedisAdminClient(vertx, pod, address, user, config.password(), null);
    }
}
