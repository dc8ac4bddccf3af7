package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.Drain;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.Refused;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.claudeflow.swarm.mesh.agent.v1.Welcome;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's session with the hive-mind, from {@link #start} to {@link #stop}: passes the hive-mind's frames to the steps, and their
 * reports back. Ends by itself only when the hive-mind refuses the agent for good. Runs on the agent's context, whereas its
 * {@link SessionConnector} has the connection and the lease on another event loop.
 */
public final class AgentSession {
    private static final Logger LOG = LoggerFactory.getLogger(AgentSession.class);
    private static final Duration MAX_RESERVE = Duration.ofSeconds(2);
    private static final Duration LAST_WORDS = Duration.ofMillis(500);

    private final Context context;
    private final SessionConfig config;
    private final SessionCounts counts = new SessionCounts();
    private final Steps steps;
    private final SessionConnector connector;
    private final Promise<Void> refused = Promise.promise();
    private final Promise<Void> done = Promise.promise();
    /** The link on which the steps have last been reported in full. If it has ended, the next welcome reports them again. */
    private @Nullable SessionLink link;
    private Welcome welcome = Welcome.getDefaultInstance();
    private boolean stopped;

    /** @param gateway creates the gateway's client on the given Vert.x instance, which is not that of the context */
    public AgentSession(Context context, SessionConfig config, Function<Vertx, Gateway> gateway,
            StepDependencies tools) {
        this.context = context;
        this.config = config;
        this.steps = new Steps(context, tools, config.once(), counts, this::send);
        this.connector = new SessionConnector(config, gateway, context, new Events());
    }

    /** Starts to connect, and returns before the connection is open. */
    public Future<Void> start() {
        if (config.once()) {
            steps.done().onComplete(done);
        }
        connector.start();
        return Future.succeededFuture();
    }

    /** True while the hive-mind has accepted the agent and the connection is open. Any thread. */
    public boolean connected() {
        return connector.connected();
    }

    /** The number of running steps. Any thread. */
    public int runningSteps() {
        return steps.running().size();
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

    private void send(AgentFrame frame) {
        if (link != null) {
            link.report(frame);
        }
    }

    private void dispatch(SessionLink from, GatewayFrame frame) {
        switch (frame.getBodyCase()) {
            case ASSIGN -> assign(from, frame.getAssign());
            case RESULT_ACK -> steps.acknowledged(frame.getResultAck());
            case CHECKPOINT_ACK -> steps.checkpointed(frame.getCheckpointAck());
            case DELIVERY -> steps.messages().delivered(frame.getDelivery());
            case RELAYED -> steps.messages().relayed(frame.getRelayed());
            case BALLOT_ANSWER -> steps.requestsOf(frame.getBallotAnswer().getStep())
                    .ifPresent(requests -> requests.answered(frame.getBallotAnswer()));
            case VARIABLES -> steps.requestsOf(frame.getVariables().getStep())
                    .ifPresent(requests -> requests.answered(frame.getVariables()));
            case RESULT_PAGE -> steps.requestsOf(frame.getResultPage().getStep())
                    .ifPresent(requests -> requests.answered(frame.getResultPage()));
            case TASK_SUBMITTED -> steps.requestsOf(frame.getTaskSubmitted().getStep())
                    .ifPresent(requests -> requests.answered(frame.getTaskSubmitted()));
            case CANCEL_STEP -> steps.cancel(frame.getCancelStep());
            case DRAIN -> drain(frame.getDrain());
            default -> {
                // A frame type of a newer release is ignored.
            }
        }
    }

    /**
     * An assignment that has waited here beyond the end of its link is dropped, as if it had not arrived: the next registration has
     * not named it, so the leader sends it again or gives it away. The lock keeps a registration from missing a step that is just starting.
     */
    private synchronized void assign(SessionLink from, Assign assign) {
        if (from == link && !from.over()) {
            steps.assign(assign, welcome.getAgentName(),
                    Math.max(welcome.getMaxConcurrentTasks(), assign.getMaxConcurrentTasks()));
        }
    }

    private void drain(Drain drain) {
        LOG.atInfo().addKeyValue("deadlineMillis", drain.getDeadlineMillis()).log("draining by order of the hivemind");
        drain(Duration.ofMillis(drain.getDeadlineMillis()))
                .onFailure(cause -> LOG.atWarn().setCause(cause).log("drain failed"));
    }

    /** Accepts no new steps. Running steps get the deadline, less a reserve for ending them and handing them back. */
    private Future<Void> drain(Duration deadline) {
        var quarter = deadline.dividedBy(4);
        var reserve = quarter.compareTo(MAX_RESERVE) < 0 ? quarter : MAX_RESERVE;
        steps.drain();
        return within(steps.idle(), deadline.minus(reserve)).recover(_ -> {
            LOG.atInfo().addKeyValue("steps", steps.running().size()).log("handing running steps back");
            steps.handBack(reserve.dividedBy(4));
            return within(steps.idle(), reserve.dividedBy(2));
        });
    }

    private static Future<Void> within(Future<Void> future, Duration limit) {
        return future.isComplete() ? future : future.timeout(Math.max(1, limit.toMillis()), TimeUnit.MILLISECONDS);
    }

    /**
     * Ends the session: drains within the deadline and waits until results are acknowledged. With a deadline of zero, kills all steps and
     * reports nothing.
     */
    public Future<Void> stop(Duration deadline) {
        if (deadline.isZero() || stopped) {
            return close(Duration.ZERO);
        }
        connector.closeAfter(deadline);
        long end = config.leaseClock().nanos() + deadline.toNanos();
        var half = deadline.dividedBy(2);
        var lastWords = half.compareTo(LAST_WORDS) < 0 ? half : LAST_WORDS;
        return drain(deadline.minus(lastWords)).otherwiseEmpty()
                .compose(_ -> within(steps.settled(),
                        Duration.ofNanos(end - config.leaseClock().nanos()).minus(lastWords)))
                .transform(_ -> close(lastWords.dividedBy(2)));
    }

    private Future<Void> close(Duration lastWords) {
        kill("the agent was stopped");
        return Future.fromCompletionStage(connector.close(lastWords).toCompletionStage(), context);
    }

    private void kill(String reason) {
        stopped = true;
        link = null;
        steps.killAll(reason);
    }

    private final class Events implements SessionConnector.Agent {
        @Override
        public void welcomed(SessionLink open, Welcome terms) {
            if (!stopped) {
                link = open;
                welcome = terms;
                steps.welcomed();
            }
        }

        @Override
        public void received(SessionLink from, GatewayFrame frame) {
            if (!stopped) {
                dispatch(from, frame);
            }
        }

        @Override
        public void fenced() {
            steps.fence();
        }

        @Override
        public void refused(Refused refusal) {
            kill("the hivemind refused this agent");
            refused.tryFail(new SwarmException(ErrorCode.FORBIDDEN,
                    "the hivemind refused this agent (" + refusal.getCode() + "): " + refusal.getMessage()));
        }

        @Override
        public List<Step> running() {
            synchronized (AgentSession.this) {
                return steps.running();
            }
        }

        @Override
        public int runningSteps() {
            return steps.running().size();
        }
    }
}
