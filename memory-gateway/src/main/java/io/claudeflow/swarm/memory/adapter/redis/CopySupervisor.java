package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.memory.failover.Copy;
import io.claudeflow.swarm.memory.failover.Copy.Role;
import io.claudeflow.swarm.memory.failover.Failover;
import io.claudeflow.swarm.memory.failover.Failover.Action;
import io.claudeflow.swarm.memory.failover.Leadership;
import io.claudeflow.swarm.memory.port.LeadershipLedger;
import io.claudeflow.swarm.memory.port.LeadershipLedger.Edition;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.ConnectException;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Controls the replication of one Redis server, and is the only one to do so. It periodically reads the server's state and the ledger, and
 * carries out the action that {@link Failover} chooses. While the ledger is unavailable nothing changes, except that a primary without a
 * majority of replicas is detached.
 *
 * <p>Used on one Vert.x context.
 */
final class CopySupervisor {
    private static final Logger LOG = LoggerFactory.getLogger(CopySupervisor.class);
    private static final long PERIOD_MS = 250;
    /** A copy is at rest when it has served for this long without any change of its entries or its replication. */
    private static final Duration REST_AFTER = Duration.ofSeconds(10);
    /** The period of a replica at rest. It has to stay well below the second in which a {@link ReplacementMarker} is written. */
    private static final long REPLICA_REST_MS = 500;
    /** The primary can be checked less often, because its replicas notice when it fails. */
    private static final long PRIMARY_REST_MS = 1_000;
    /** A copy at rest reads the ledger this often, also if it is the primary. It is well below {@link #CUT_OFF}. */
    private static final Duration REST_LEDGER_PERIOD = Duration.ofMillis(1_900);
    /** The period while this copy waits for others, or while its Redis does not answer. */
    private static final long WAITING_MS = 50;
    /** A replica that serves reads the ledger this often, unless its Redis reports a change, such as the loss of its primary. */
    private static final Duration LEDGER_PERIOD = Duration.ofMillis(900);
    /** Until the ledger names a primary, failures are retried slowly and logged as INFO. This is the limit of that phase. */
    private static final Duration SWARM_START = Duration.ofMinutes(2);
    /** The pause after an action, because another one usually follows. */
    private static final long AT_ONCE_MS = 10;
    /** The time that a new primary has to start. */
    private static final Duration BEGINNING = Duration.ofSeconds(3);
    /** After this time without ledger and replicas, a primary may have been replaced. */
    private static final Duration CUT_OFF = Duration.ofSeconds(5);

    private final Vertx vertx;
    private final RedisAdminClient redis;
    private final LeadershipLedger ledger;
    private final int copies;
    private final Function<String, RedisAdminClient> others;
    private final Runnable away;
    private final TimeoutScale timeoutScale;

    private long startingUntil = System.nanoTime() + SWARM_START.toNanos();
    /** The copy's state at the last reading of the ledger; null unless it served. */
    private @Nullable Copy serving;
    /** The copy's state at the last check, and since when it has had that state. */
    private @Nullable Copy latest;
    private long changed = System.nanoTime();
    private boolean stopped;
    private String complaint = "";
    private long epoch = -1;
    private long epochSeen;
    private long ledgerRead = System.nanoTime();
    private volatile Standing standing = new Standing(State.UNKNOWN, 0);

    /** The state of a copy when it was last checked. */
    enum State {
        UNKNOWN,
        SERVES,
        WAITS
    }

    /** @param at of the monotonic clock */
    private record Standing(State state, long at) {}

    /**
     * Creates a supervisor without starting it.
     *
     * @param copies the total number of copies
     * @param others returns the copy at an address
     * @param away   called when Redis is not running
     * @param timeoutScale scales the interval of checks while the copy serves
     */
    CopySupervisor(Vertx vertx, RedisAdminClient redis, LeadershipLedger ledger, int copies,
            Function<String, RedisAdminClient> others, Runnable away, TimeoutScale timeoutScale) {
        this.vertx = vertx;
        this.redis = redis;
        this.ledger = ledger;
        this.copies = copies;
        this.others = others;
        this.away = away;
        this.timeoutScale = timeoutScale;
    }

    void start() {
        vertx.setTimer(1, _ -> look());
    }

    void stop() {
        stopped = true;
    }

    /** The last state, or UNKNOWN when it is too old. Any thread. */
    State state() {
        var last = standing;
        return System.nanoTime() - last.at() < CUT_OFF.toNanos() ? last.state() : State.UNKNOWN;
    }

    private void look() {
        if (stopped) {
            redis.close();
            return;
        }
        redis.look().compose(this::supervise).onSuccess(_ -> complaint = "").onFailure(cause -> {
            if (cause instanceof ConnectException) {
                away.run();
            }
            var words = String.valueOf(cause.getMessage());
            var level = starting() ? Level.INFO : Level.WARN;
            if (!complaint.equals(level + words)) {
                complaint = level + words;
                LOG.atLevel(level).addKeyValue("redis", redis).addKeyValue("cause", words).log("trying again");
            }
        }).onComplete(done -> vertx.setTimer(pause(done), _ -> look()));
    }

    private boolean starting() {
        return System.nanoTime() - startingUntil < 0;
    }

    private long pause(AsyncResult<Boolean> done) {
        if (done.failed()) {
            return starting() ? 2 * PERIOD_MS : WAITING_MS;
        }
        return done.result() ? AT_ONCE_MS : state() == State.SERVES ? AlignedTimers.next(servingPeriod()) : WAITING_MS;
    }

    private long servingPeriod() {
        long period = timeoutScale.of(PERIOD_MS);
        if (serving == null || !atRest()) {
            return period;
        }
        return Math.max(period, serving.role() == Role.PRIMARY ? PRIMARY_REST_MS : REPLICA_REST_MS);
    }

    private boolean atRest() {
        return serving != null && System.nanoTime() - changed > REST_AFTER.toNanos();
    }

    private boolean ledgerIsDue(Copy copy) {
        var period = atRest() ? REST_LEDGER_PERIOD : copy.role() == Role.REPLICA ? LEDGER_PERIOD : Duration.ZERO;
        return serving == null || !serving.replicatesLike(copy) || System.nanoTime() - ledgerRead >= period.toNanos();
    }

    /** Checks the copy and acts; true when something was done. */
    private Future<Boolean> supervise(Copy copy) {
        if (!copy.equals(latest)) {
            latest = copy;
            changed = System.nanoTime();
        }
        if (!ledgerIsDue(copy)) {
            return Future.succeededFuture(false);
        }
        serving = null;
        return ledger.read().compose(read -> {
            ledgerRead = System.nanoTime();
            seen(read.leadership());
            return led(read.leadership(), copy)
                    .compose(led -> act(read, copy, led, next(read.leadership(), copy, led)));
        }, unread -> cutOff(copy)
                ? redis.detach().compose(_ -> Future.failedFuture(unread))
                : Future.failedFuture(unread));
    }

    private boolean cutOff(Copy copy) {
        return copy.role() == Role.PRIMARY && copy.replicas() < copies / 2
                && System.nanoTime() - ledgerRead > CUT_OFF.toNanos();
    }

    /**
     * Notes when a new epoch was first seen. The primary of the first epoch seen gets no time to start, because it may have stopped with
     * the whole swarm.
     */
    private void seen(Leadership leadership) {
        if (leadership.primary() != null) {
            startingUntil = System.nanoTime();
        }
        if (leadership.epoch() != epoch) {
            epochSeen = System.nanoTime() - (epoch < 0 ? BEGINNING.toNanos() : 0);
            epoch = leadership.epoch();
        }
    }

    /** Whether the ledger has only just named another copy as primary. */
    private boolean begins(Leadership leadership, Copy copy) {
        var primary = leadership.primary();
        return primary != null && !primary.pod().equals(copy.pod())
                && System.nanoTime() - epochSeen < BEGINNING.toNanos();
    }

    /** Waits while a new primary does not accept writes yet: a Redis that tried to replicate it would retry only after a second. */
    private Action next(Leadership leadership, Copy copy, boolean led) {
        return !led && begins(leadership, copy)
                ? new Action.Stay()
                : Failover.next(leadership, copy, led, copies);
    }

    /** Whether another copy is the primary. For a copy that still serves or replicates, also whether another one is about to become it. */
    private Future<Boolean> led(Leadership leadership, Copy copy) {
        var primary = leadership.primary();
        if (primary == null || primary.pod().equals(copy.pod())) {
            return Future.succeededFuture(false);
        }
        if (copy.linked() && copy.follows().equals(primary.address())
                || copy.role() != Role.DETACHED && begins(leadership, copy)) {
            return Future.succeededFuture(true);
        }
        var other = others.apply(primary.address());
        return other.leads().onComplete(_ -> other.close());
    }

    private Future<Boolean> act(Edition read, Copy copy, boolean led, Action action) {
        boolean serves = action instanceof Action.Stay && (copy.role() == Role.PRIMARY || led && copy.linked());
        standing = new Standing(serves ? State.SERVES : State.WAITS, System.nanoTime());
        serving = serves ? copy : null;
        if (!(action instanceof Action.Stay)) {
            LOG.atInfo().addKeyValue("redis", redis).addKeyValue("next", action).log("acting");
        }
        return switch (action) {
            case Action.Stay() -> Future.succeededFuture(false);
            case Action.Lead(long next) -> redis.lead(next).map(true);
            case Action.Follow(var primary) -> redis.follow(primary, copy.run()).map(true);
            case Action.Detach() -> redis.detach().map(true);
            case Action.Propose(var next) -> ledger.write(read, next).map(true);
        };
    }
}
