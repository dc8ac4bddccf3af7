package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.memory.failover.Leadership;
import io.claudeflow.swarm.memory.port.LeadershipLedger;
import io.claudeflow.swarm.memory.port.StoreConfig;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the Redis server that accepts writes: the only one, or the one that the ledger names as primary. The ledger is read twice a second,
 * but only every five seconds while most copies acknowledge writes without delay, because copies detach before they elect another primary.
 *
 * <p>Used on one Vert.x context.
 */
final class Primary {
    private static final Logger LOG = LoggerFactory.getLogger(Primary.class);
    private static final long PERIOD_MS = 500;
    private static final long CONFIRMED_NANOS = Duration.ofSeconds(5).toNanos();
    /** As long as there is none. */
    private static final long NONE_MS = 250;

    private final Vertx vertx;
    private final LeadershipLedger ledger;
    private final long period;
    private final boolean alone;
    private final List<Runnable> followers = new ArrayList<>();
    private BooleanSupplier confirmed = () -> false;
    private long readNanos = System.nanoTime();
    private @Nullable String address;
    private long epoch;
    private boolean closed;

    Primary(Vertx vertx, StoreConfig config, LeadershipLedger ledger) {
        this.vertx = vertx;
        this.ledger = ledger;
        period = config.timeoutScale().of(PERIOD_MS);
        alone = config.addresses().size() == 1;
        address = alone ? config.address() : null;
    }

    /** @param moved called whenever the primary changes */
    void follow(Runnable moved) {
        followers.add(moved);
    }

    /** @param acknowledged whether most copies acknowledge the writes to the present primary without delay */
    void confirmedBy(BooleanSupplier acknowledged) {
        confirmed = acknowledged;
    }

    /** Starts to read the ledger periodically. */
    void open() {
        if (alone || closed) {
            return;
        }
        boolean due = !confirmed.getAsBoolean() || System.nanoTime() - readNanos >= CONFIRMED_NANOS;
        (due ? look() : Future.succeededFuture())
                .onComplete(_ -> vertx.setTimer(address == null ? NONE_MS : AlignedTimers.next(period), _ -> open()));
    }

    /** Reads the ledger, and follows the primary that it names. */
    Future<?> look() {
        return ledger.read().onSuccess(read -> named(read.leadership()));
    }

    private void named(Leadership leadership) {
        readNanos = System.nanoTime();
        var primary = leadership.primary();
        if (closed || primary == null || leadership.epoch() == epoch) {
            return;
        }
        epoch = leadership.epoch();
        address = ServerAddress.at(primary.address(), MemoryBackend.REDIS.port());
        LOG.atInfo().addKeyValue("pod", primary.pod()).addKeyValue("epoch", epoch).log("the ledger names a primary");
        followers.forEach(Runnable::run);
    }

    void close() {
        closed = true;
    }

    /** {@code host:port}; null when the ledger has not named a primary yet. */
    @Nullable
    String address() {
        return address;
    }

    /** Fails when a connection does not lead to the present primary. Then reads the ledger again, which may already name another one. */
    Future<?> verify(RedisConnection connection) {
        if (alone) {
            return Future.succeededFuture();
        }
        long wanted = epoch;
        return connection
                .batch(List.of(Request.cmd(Command.ROLE), Request.cmd(Command.GET).arg(RedisAdminClient.EPOCH)))
                .compose(answers -> RedisAdminClient.leads(answers, wanted)
                        ? Future.succeededFuture()
                        : look().transform(_ -> Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                                "it is not the primary of epoch " + wanted + " at the moment"))));
    }
}
