package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.kit.retry.Backoff;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.Refused;
import io.claudeflow.swarm.mesh.agent.v1.Register;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.claudeflow.swarm.mesh.agent.v1.Welcome;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the agent connected and its lease renewed. It runs on the {@link SessionLoop}, because hundreds of steps that start at once can
 * occupy the agent's own event loop for longer than a lease. Any thread may start and close it.
 */
final class SessionConnector implements SessionLink.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(AgentSession.class);
    private static final String UNKNOWN_POD = "UnknownPod";
    /** A pod can run before the operator has declared it to the hive-mind; after this time the agent logs a warning. */
    private static final Duration UNKNOWN_FOR_LONG = Duration.ofSeconds(30);

    private final Context loop = SessionLoop.newContext();
    private final Vertx vertx = loop.owner();
    private final SessionConfig config;
    private final Gateway gateway;
    private final Context agentContext;
    private final Agent agent;
    private final TokenFile tokens;
    private final String session = UUID.randomUUID().toString();
    private final Lease lease = new Lease();
    private final Backoff reconnect = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));
    private final Backoff unknown = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1));
    private @Nullable SessionLink link;
    private volatile boolean connected;
    private long unknownSince = -1;
    private long streams;
    private long fenceTimer = -1;
    private boolean lossTold;
    private boolean stopped;

    /** The agent whose session this is. It is called on its own context, in the order of the events. */
    interface Agent {
        /** A leader has accepted the agent. Called again with the same link when the leader changes. */
        void welcomed(SessionLink link, Welcome welcome);

        void received(SessionLink link, GatewayFrame frame);

        /** The lease has ended. */
        void fenced();

        /** The hive-mind has refused the agent for good. */
        void refused(Refused refusal);

        /** The running steps, for a registration. No link that has ended adds one afterwards. Called on the connector's thread. */
        List<Step> running();

        /** Called on the connector's thread, and never waits. */
        int runningSteps();
    }

    SessionConnector(SessionConfig config, Function<Vertx, Gateway> gateway, Context agentContext, Agent agent) {
        this.config = config;
        this.gateway = gateway.apply(vertx);
        this.agentContext = agentContext;
        this.agent = agent;
        this.tokens = new TokenFile(vertx, config.tokenFile());
    }

    void start() {
        loop.runOnContext(_ -> connect());
    }

    boolean connected() {
        return connected;
    }

    private void connect() {
        if (stopped) {
            return;
        }
        var attempt = new SessionLink(loop, tokens, lease, config.leaseClock(), agent::runningSteps, this);
        tokens.read().compose(token -> gateway.connect(attempt).map(connection -> {
            if (stopped) {
                connection.abort();
            } else {
                link = attempt;
                attempt.open(connection, Register.newBuilder()
                        .setToken(token)
                        .setSession(session)
                        .setStream(++streams)
                        .setVersion(config.version())
                        .addAllRunning(agent.running()));
            }
            return connection;
        })).onFailure(cause -> lost(String.valueOf(cause.getMessage())));
    }

    private void tell(Runnable event) {
        try {
            agentContext.runOnContext(_ -> event.run());
        } catch (RejectedExecutionException closed) {
            // The agent was killed, and its event loop is closed.
            var _ = close(Duration.ZERO);
        }
    }

    @Override
    public void welcomed(SessionLink open, Welcome welcome) {
        LOG.atInfo()
                .addKeyValue("agent", welcome.getAgentName())
                .addKeyValue("gateway", open.address())
                .addKeyValue("maxConcurrentTasks", welcome.getMaxConcurrentTasks())
                .log(connected ? "a new leader of the hivemind took over this agent" : "connected to the hivemind");
        tell(() -> agent.welcomed(open, welcome));
        connected = true;
        lossTold = false;
        unknownSince = -1;
        reconnect.reset();
        unknown.reset();
        watchLease();
    }

    @Override
    public void received(SessionLink from, GatewayFrame frame) {
        tell(() -> {
            from.taken(frame);
            agent.received(from, frame);
        });
    }

    @Override
    public void refused(Refused answer) {
        connected = false;
        if (answer.getCode().equals(UNKNOWN_POD)) {
            unknown(answer.getMessage());
        } else {
            stopped = true;
            tell(() -> agent.refused(answer));
        }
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
    public void lost(String reason) {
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
        var silent = link;
        if (silent != null && connected) {
            // The gateway replica of this connection may have lost the leader; another replica may still reach it.
            silent.abort();
            lost("the lease ran out");
        }
        tell(agent::fenced);
    }

    /** Closes it after that time at the latest, because nothing on this loop ends with the agent's verticle. */
    void closeAfter(Duration time) {
        loop.runOnContext(_ -> vertx.setTimer(Math.max(1, time.toMillis()), _ -> {
            var _ = close(Duration.ZERO);
        }));
    }

    /** @param lastWords how long the gateway may take to read what was sent; zero: the connection is cancelled */
    Future<Void> close(Duration lastWords) {
        return Future.future(closed -> loop.runOnContext(_ -> {
            stopped = true;
            connected = false;
            vertx.cancelTimer(fenceTimer);
            var last = link;
            link = null;
            (last == null ? Future.<Void>succeededFuture() : last.end(lastWords)).eventually(gateway::close)
                    .onComplete(closed);
        }));
    }

    private long now() {
        return TimeUnit.NANOSECONDS.toMillis(config.leaseClock().nanos());
    }
}
