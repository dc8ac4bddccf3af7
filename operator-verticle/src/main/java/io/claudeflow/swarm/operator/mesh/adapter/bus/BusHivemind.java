package io.claudeflow.swarm.operator.mesh.adapter.bus;

import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.retry.Backoff;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.HivemindChannels;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.operator.mesh.ledger.HivemindClient;
import io.claudeflow.swarm.operator.mesh.ledger.LedgerStateCache;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends commands to the hive-mind's leader over the bus. Learns the leader from its published SwarmState; while there is none, asks all
 * replicas at once.
 */
public final class BusHivemind implements HivemindClient {
    private static final Logger LOG = LoggerFactory.getLogger(BusHivemind.class);
    private static final long TICK_MS = 500;

    private final Vertx vertx;
    private final Bus bus;
    private final SwarmId swarm;
    private final LedgerStateCache ledgerState;
    private final IntSupplier replicas;
    private Bus.@Nullable Registration subscription;
    private long timer = -1;
    private @Nullable Future<Void> searching;
    private boolean reading;
    private String readAs = "";

    /**
     * Creates a client that does not listen yet.
     *
     * @param replicas how many replicas may be asked, from ordinal 0
     */
    public BusHivemind(Vertx vertx, Bus bus, SwarmId swarm, LedgerStateCache ledgerState, IntSupplier replicas) {
        this.vertx = vertx;
        this.bus = bus;
        this.swarm = swarm;
        this.ledgerState = ledgerState;
        this.replicas = replicas;
    }

    /** Subscribes to the leader's state and looks for a leader. Completes once it is subscribed. */
    public Future<Void> start() {
        return bus.subscribe(HivemindChannels.STATE, this::heard).map(made -> {
            subscription = made;
            timer = AlignedTimers.every(vertx, TICK_MS, this::tick);
            search();
            return null;
        });
    }

    public Future<Void> stop() {
        vertx.cancelTimer(timer);
        var made = subscription;
        return made == null ? Future.succeededFuture() : made.end();
    }

    private void tick() {
        ledgerState.tick();
        if (ledgerState.leaderIsLate()) {
            search();
        }
    }

    private void search() {
        look().onFailure(cause -> LOG.atWarn().setCause(cause).log("the search for a leader failed"));
    }

    private void heard(SwarmState state) {
        ledgerState.heard(state);
        readPresence();
    }

    /** Reads the connected agents whenever SwarmState shows that they have changed since the last read. */
    private synchronized void readPresence() {
        var state = ledgerState.state().orElse(null);
        if (state == null || reading || key(state).equals(readAs)) {
            return;
        }
        reading = true;
        once(new HivemindCommand.ReadPresence(), HivemindChannels.ATTEMPT).onComplete(answer -> {
            if (answer.succeeded()) {
                noticed(answer.result());
            }
            done(answer.succeeded() && answer.result() instanceof HivemindReply.Presence);
        });
    }

    private void done(boolean again) {
        synchronized (this) {
            reading = false;
        }
        if (again) {
            readPresence();
        }
    }

    private static String key(SwarmState state) {
        return state.epoch() + "/" + state.term() + "/" + state.presence();
    }

    /** Takes over what a reply says about leader and connected agents. */
    private void noticed(HivemindReply reply) {
        switch (reply) {
            case HivemindReply.Presence presence -> {
                // Both at once: if two replies passed each other here, the older agents would stay under the newer key.
                synchronized (this) {
                    readAs = key(presence.state());
                    ledgerState.present(presence);
                }
            }
            case HivemindReply.NotLeader other -> {
                ledgerState.followerHeard();
                if (other.leader() >= 0) {
                    ledgerState.suspect(other.leader());
                }
            }
            case HivemindReply _ -> {
                // The reply says nothing about them.
            }
        }
    }

    /** Asks every replica for the leader; one search at a time. */
    private synchronized Future<Void> look() {
        if (searching != null) {
            return searching;
        }
        var questions = new ArrayList<Future<HivemindReply>>();
        for (int ordinal = 0; ordinal < replicas.getAsInt(); ordinal++) {
            questions.add(request(ordinal, new HivemindCommand.ReadPresence(), TraceContext.unsampled(),
                    HivemindChannels.ATTEMPT).onSuccess(this::noticed));
        }
        Promise<Void> ended = Promise.promise();
        searching = ended.future();
        Future.join(questions).onComplete(_ -> {
            synchronized (this) {
                searching = null;
            }
            ended.complete();
        });
        return ended.future();
    }

    private Future<HivemindReply> request(int ordinal, HivemindCommand command, TraceContext trace,
            Duration deadline) {
        boolean anyEpoch = command instanceof HivemindCommand.ReadPresence;
        var epoch = anyEpoch ? null : ledgerState.state().map(SwarmState::epoch).orElse(null);
        return bus.request(HivemindChannels.replica(ordinal),
                new HivemindCommand.Request(swarm.clusterUid(), epoch, command), trace, deadline);
    }

    @Override
    public Future<HivemindReply> once(HivemindCommand command, Duration deadline) {
        var leader = ledgerState.leader();
        return leader.isPresent()
                ? request(leader.getAsInt(), command, TraceContext.unsampled(), deadline)
                : Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE, "no leader is known"));
    }

    @Override
    public Future<HivemindReply> send(HivemindCommand command, TraceContext trace) {
        var call = new Call(command, trace,
                System.nanoTime() + LONGEST.toNanos());
        attempt(call, 0);
        return call.promise.future();
    }

    private void attempt(Call call, int tries) {
        var leader = ledgerState.leader();
        if (leader.isEmpty()) {
            look().onComplete(_ -> again(call, tries, ledgerState.leader().isPresent(), "no leader is known"));
            return;
        }
        int ordinal = leader.getAsInt();
        request(ordinal, call.command, call.trace, HivemindChannels.ATTEMPT).onSuccess(reply -> {
            switch (reply) {
                case HivemindReply.NotLeader other -> {
                    if (other.leader() >= 0 && other.leader() != ordinal) {
                        ledgerState.suspect(other.leader());
                    } else {
                        ledgerState.forgetLeader(ordinal);
                    }
                    again(call, tries, tries == 0 && other.leader() >= 0, "replica " + ordinal + " does not lead");
                }
                case HivemindReply.StaleEpoch stale -> {
                    ledgerState.forgetLeader(ordinal);
                    again(call, tries, false, "the ledger has epoch " + stale.epoch());
                }
                case HivemindReply other -> call.promise.tryComplete(other);
            }
        }).onFailure(cause -> failed(call, tries, ordinal, cause));
    }

    private void failed(Call call, int tries, int ordinal, Throwable cause) {
        if (cause instanceof SwarmException known && (known.code().blame() == ErrorCode.Blame.USER
                || known.code().equals(ErrorCode.EXHAUSTED))) {
            call.promise.tryFail(known);
            return;
        }
        ledgerState.forgetLeader(ordinal);
        again(call, tries, false, String.valueOf(cause.getMessage()));
    }

    private void again(Call call, int tries, boolean atOnce, String why) {
        long pause = atOnce ? 0 : call.backoff.nextJittered();
        if (System.nanoTime() + pause * 1_000_000 >= call.deadline) {
            call.promise.tryFail(new SwarmException(ErrorCode.INDETERMINATE, "the hive-mind did not take "
                    + call.command.getClass().getSimpleName() + " within " + LONGEST.toSeconds() + " s: " + why));
        } else if (pause == 0) {
            attempt(call, tries + 1);
        } else {
            vertx.setTimer(pause, _ -> attempt(call, tries + 1));
        }
    }

    private static final class Call {
        final HivemindCommand command;
        final TraceContext trace;
        final long deadline;
        final Promise<HivemindReply> promise = Promise.promise();
        final Backoff backoff = new Backoff(Duration.ofMillis(20), Duration.ofMillis(500));

        Call(HivemindCommand command, TraceContext trace, long deadline) {
            this.command = command;
            this.trace = trace;
            this.deadline = deadline;
        }
    }
}
