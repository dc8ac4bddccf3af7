package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.memory.adapter.redis.CopySupervisor.State;
import io.claudeflow.swarm.memory.port.LeadershipLedger;
import io.claudeflow.swarm.mesh.memory.RedisUsers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Supervises the Redis server of this pod, which holds one of several copies. */
public final class RedisSupervision {
    private static final Logger LOG = LoggerFactory.getLogger(RedisSupervision.class);

    private final CopySupervisor supervisor;
    private final UnsupervisedCopies former;

    public RedisSupervision(Vertx vertx, SupervisorConfig config, LeadershipLedger ledger) {
        supervisor = new CopySupervisor(vertx,
                new RedisAdminClient(vertx, config.pod(), config.address(), RedisUsers.SUPERVISOR, config.password(),
                        config.folder()),
                ledger, config.copies().size(),
                address -> new RedisAdminClient(vertx, address, address, RedisUsers.SUPERVISOR, config.password(),
                        null),
                () -> repair(vertx, new AppendOnlyFiles(config.folder())), config.timeoutScale());
        former = new UnsupervisedCopies(vertx, config, ledger);
    }

    private static void repair(Vertx vertx, AppendOnlyFiles files) {
        vertx.executeBlocking(() -> {
            files.cutZeros();
            return "";
        }).onFailure(cause -> LOG.atWarn().setCause(cause).log("the end of Redis' files cannot be looked at"));
    }

    /** Starts the supervision on the current context; completes at once. */
    public Future<Void> start() {
        supervisor.start();
        former.start();
        return Future.succeededFuture();
    }

    public Future<Void> stop() {
        supervisor.stop();
        former.stop();
        return Future.succeededFuture();
    }

    /** Whether a rollout may restart the next copy: this one is the primary or up to date. Any thread. */
    public boolean ready() {
        return supervisor.state() == State.SERVES;
    }
}
