package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.retry.Backoff;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Drain;
import io.claudeflow.swarm.mesh.agent.v1.Refused;
import io.claudeflow.swarm.mesh.agent.v1.Register;
import io.claudeflow.swarm.mesh.agent.v1.Welcome;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's session with the hive-mind, from {@link #start} to {@link #stop}: connects to the gateway and reconnects when a connection is
 * lost. Ends by itself only when the hive-mind refuses the agent for good. Runs on the Vert.x context of {@code start}.
 */
public final class AgentSession implements SessionLink.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(AgentSession.class);
    private static final String UNKNOWN_POD = "UnknownPod";
    /** A pod can run before the operator has declared it to the hive-mind; after this time the agent logs a warning. */
    private static final Duration UNKNOWN_FOR_LONG = Duration.ofSeconds(30);
    private static final Duration MAX_RESERVE = Duration.ofSeconds(2);
    private static final Duration LAST_WORDS = Duration.ofMillis(500);

    private final Vertx vertx;
    private final SessionConfig config;
    private final Gateway gateway;
    private final StepDependencies tools;
    private final SessionCounts counts = new SessionCounts();
    private final TokenFile tokens;
    private final String session = UUID.randomUUID().toString();
    private final Lease lease = new Lease();
    private final Backoff reconnect = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));
    private final Backoff unknown = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1));
    private final Promise<Void> refused = Promise.promise();
    private final Promise<Void> done = Promise.promise();
    private volatile @Nullable Steps steps;
    private @Nullable SessionLink link;
    private volatile boolean connected;
    private long unknownSince = -1;
    private long streams;
    private long fenceTimer = -1;
    private boolean lossTold;
    private boolean stopped;

    public AgentSession(Vertx vertx, SessionConfig config, Gateway gateway, StepDependencies tools) {
        this.vertx = vertx;
        this.config = config;
        this.gateway = gateway;
        this.tools = tools;
        this.tokens = new TokenFile(vertx, config.tokenFile());
    }

    /** Starts to connect, and returns before the connection is open. */
    public Future<Void> start() {
        Context context = vertx.getOrCreateContext();
        var begun = new Steps(context, tools, config.once(), counts, this::send);
        steps = begun;
        if (config.once()) {
            begun.done().onComplete(done);
        }
        connect();
        return Future.succeededFuture();
    }

    /** True while the hive-mind has accepted the agent and the connection is open. Any thread. */
    public boolean connected() {
        return connected;
    }

    /** The number of running steps. Any thread. */
    public int runningSteps() {
        var started = steps;
        return started == null ? 0 : started.count();
    }

    /** Counters for the metrics. Any thread. */
    public SessionCounts counts() {
        return counts;
    }

    /** Completes when an agent that was started for one step has run it, and the hive-mind has acknowledged the outcome. */
    public Future<Void> done() {
        return done.future();
    }

    /** Fails when the hive-mind refuses the agent for good. */
    public Future<Void> refused() {
        return refused.future();
    }

    private Steps steps() {
        var started = steps;
        if (started == null) {
            throw new IllegalStateException("the session was not started");
        }
        return started;
    }

    private boolean send(AgentFrame frame) {
        var open = link;
        return open != null && open.send(frame);
    }

    private void connect() {
        if (stopped) {
            return;
        }
        var attempt = new SessionLink(vertx, tokens, lease, config.leaseClock(), steps(), this);
        tokens.read().compose(token -> gateway.connect(attempt).map(connection -> {
            if (stopped) {
                connection.abort();
            } else {
                link = attempt;
                attempt.open(connection, Register.newBuilder()
                        .setToken(token)
                        .setSession(session)
                        .setStream(++streams)
                        .setVersion(config.version()));
            }
            return connection;
        })).onFailure(cause -> lost(attempt, String.valueOf(cause.getMessage())));
    }

    @Override
    public void welcomed(SessionLink open, Welcome welcome) {
        LOG.atInfo()
                .addKeyValue("agent", welcome.getAgentName())
                .addKeyValue("gateway", open.address())
                .addKeyValue("maxConcurrentTasks", welcome.getMaxConcurrentTasks())
                .log(connected ? "a new leader of the hivemind took over this agent" : "connected to the hivemind");
        connected = true;
        lossTold = false;
        unknownSince = -1;
        reconnect.reset();
        unknown.reset();
        watchLease();
    }

    @Override
    public void refused(Refused answer) {
        connected = false;
        if (answer.getCode().equals(UNKNOWN_POD)) {
            unknown(answer.getMessage());
            return;
        }
        stopped = true;
        steps().killAll("the hivemind refused this agent");
        refused.tryFail(new SwarmException(ErrorCode.FORBIDDEN, "the hivemind refused this agent (" + answer.getCode()
                + "): " + answer.getMessage()));
    }

    private void unknown(String reason) {
        long now = System.nanoTime();
        unknownSince = unknownSince == -1 ? now : unknownSince;
        if (now - unknownSince >= UNKNOWN_FOR_LONG.toNanos()) {
            LOG.atWarn().addKeyValue("reason", reason).log("the hivemind still does not know this pod; trying again");
            unknownSince = now;
        }
        vertx.setTimer(unknown.next().toMillis(), _ -> connect());
    }

    @Override
    public void lost(SessionLink over, String reason) {
        connected = false;
        if (stopped) {
            return;
        }
        if (!lossTold) {
            lossTold = true;
            LOG.atWarn().addKeyValue("reason", reason).log("no connection to the hivemind; trying again");
        }
        vertx.setTimer(reconnect.nextJittered(), _ -> connect());
    }

    @Override
    public void drain(Drain drain) {
        LOG.atInfo().addKeyValue("deadlineMillis", drain.getDeadlineMillis()).log("draining by order of the hivemind");
        drain(Duration.ofMillis(drain.getDeadlineMillis()))
                .onFailure(cause -> LOG.atWarn().setCause(cause).log("drain failed"));
    }

    /** Accepts no new steps. Running steps get the deadline, less a reserve for ending them and handing them back. */
    private Future<Void> drain(Duration deadline) {
        var quarter = deadline.dividedBy(4);
        var reserve = quarter.compareTo(MAX_RESERVE) < 0 ? quarter : MAX_RESERVE;
        steps().drain();
        return within(steps().idle(), deadline.minus(reserve)).recover(_ -> {
            LOG.atInfo().addKeyValue("steps", steps().running().size()).log("handing running steps back");
            steps().handBack(reserve.dividedBy(4));
            return within(steps().idle(), reserve.dividedBy(2));
        });
    }

    private static Future<Void> within(Future<Void> future, Duration limit) {
        return future.isComplete() ? future : future.timeout(Math.max(1, limit.toMillis()), TimeUnit.MILLISECONDS);
    }

    private void watchLease() {
        if (fenceTimer == -1) {
            fenceTimer = vertx.setTimer(Math.max(1, lease.left(now())), _ -> {
                fenceTimer = -1;
                if (!stopped && lease.left(now()) > 0) {
                    watchLease();
                } else if (!stopped) {
                    fence();
                }
            });
        }
    }

    private void fence() {
        lease.lost();
        LOG.atWarn().log("no lease granted in time: steps that must not run twice are killed, the others run on");
        steps().fence();
        var silent = link;
        if (silent != null && connected) {
            // The gateway replica of this connection may have lost the leader; another replica may still reach it.
            silent.abort();
            lost(silent, "the lease ran out");
        }
    }

    /**
     * Ends the session: drains within the deadline and waits until results are acknowledged. With a deadline of zero, kills all steps and
     * reports nothing.
     */
    public Future<Void> stop(Duration deadline) {
        if (steps == null) {
            return gateway.close();
        }
        if (deadline.isZero() || stopped) {
            stopped = true;
            steps().killAll("the agent was stopped");
            if (link != null) {
                link.abort();
            }
            return gateway.close();
        }
        long end = now() + deadline.toMillis();
        var half = deadline.dividedBy(2);
        var lastWords = half.compareTo(LAST_WORDS) < 0 ? half : LAST_WORDS;
        return drain(deadline.minus(lastWords)).otherwiseEmpty()
                .compose(_ -> within(steps().settled(), Duration.ofMillis(end - now()).minus(lastWords)))
                .otherwiseEmpty()
                .compose(_ -> {
                    stopped = true;
                    connected = false;
                    steps().killAll("the agent was stopped");
                    var open = link == null ? null : link.finish();
                    return open == null ? Future.succeededFuture() : open.end(lastWords.dividedBy(2));
                })
                .eventually(gateway::close);
    }

    private long now() {
        return TimeUnit.NANOSECONDS.toMillis(config.leaseClock().nanos());
    }
}
