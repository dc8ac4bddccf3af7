package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.kit.time.LeaseClock;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Drain;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.Heartbeat;
import io.claudeflow.swarm.mesh.agent.v1.Refused;
import io.claudeflow.swarm.mesh.agent.v1.Register;
import io.claudeflow.swarm.mesh.agent.v1.Welcome;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One connection to the gateway, from registration to its end: sends heartbeats with the renewed token, and dispatches received frames.
 * Cannot be reused; after its end it makes no more callbacks.
 */
final class SessionLink implements Gateway.Listener {
    /**
     * How long the agent waits for the gateway's welcome (there is none while the hive-mind elects a leader) before it tries another
     * gateway.
     */
    private static final long WELCOME = 10_000;
    private static final long TOKEN_LOOK = 5_000;

    private final Vertx vertx;
    private final TokenFile tokens;
    private final Lease lease;
    private final LeaseClock clock;
    private final Steps steps;
    private final Owner owner;
    private String token = "";
    private Gateway.@Nullable Connection connection;
    private @Nullable Welcome welcome;
    private long registered;
    private long sequence;
    private long tokenLooked;
    private long welcomeTimer = -1;
    private long heartbeatTimer = -1;
    private boolean over;

    /** The session that this connection belongs to. */
    interface Owner {
        /** A leader has accepted the agent. Called again on the same connection when the leader changes. */
        void welcomed(SessionLink link, Welcome welcome);

        void refused(Refused refused);

        void drain(Drain drain);

        void lost(SessionLink link, String reason);
    }

    SessionLink(Vertx vertx, TokenFile tokens, Lease lease, LeaseClock clock, Steps steps, Owner owner) {
        this.vertx = vertx;
        this.tokens = tokens;
        this.lease = lease;
        this.clock = clock;
        this.steps = steps;
        this.owner = owner;
    }

    /** Registers the agent. */
    void open(Gateway.Connection opened, Register.Builder register) {
        if (over) {
            return;
        }
        connection = opened;
        token = register.getToken();
        registered = now();
        tokenLooked = registered;
        welcomeTimer = vertx.setTimer(WELCOME, _ -> {
            abort();
            owner.lost(this, "no welcome within " + WELCOME / 1000 + " s");
        });
        opened.send(AgentFrame.newBuilder().setRegister(register.addAllRunning(steps.running())).build());
    }

    /** Sends a frame; false when the hive-mind has not accepted the agent yet or the connection has ended. */
    boolean send(AgentFrame frame) {
        var open = connection;
        if (over || open == null || welcome == null) {
            return false;
        }
        open.send(frame);
        return true;
    }

    @Override
    public void frames(List<GatewayFrame> frames) {
        for (var frame : frames) {
            if (!over) {
                received(frame);
            }
        }
    }

    private void received(GatewayFrame frame) {
        switch (frame.getBodyCase()) {
            case WELCOME -> welcomed(frame.getWelcome());
            case REFUSED -> {
                abort();
                owner.refused(frame.getRefused());
            }
            case LEASE_GRANT -> lease.granted(frame.getLeaseGrant().getSequence());
            case ASSIGN -> {
                var known = welcome;
                if (known != null) {
                    steps.assign(frame.getAssign(), known.getAgentName(),
                            Math.max(known.getMaxConcurrentTasks(), frame.getAssign().getMaxConcurrentTasks()));
                }
            }
            case RESULT_ACK -> steps.acknowledged(frame.getResultAck());
            case CHECKPOINT_ACK -> steps.checkpointed(frame.getCheckpointAck());
            case DELIVERY -> steps.messages().delivered(frame.getDelivery());
            case RELAYED -> steps.messages().relayed(frame.getRelayed());
            case BALLOT_ANSWER -> steps.voted(frame.getBallotAnswer());
            case VARIABLES -> steps.read(frame.getVariables());
            case RESULT_PAGE -> steps.read(frame.getResultPage());
            case TASK_SUBMITTED -> steps.submitted(frame.getTaskSubmitted());
            case CANCEL_STEP -> steps.cancel(frame.getCancelStep());
            case DRAIN -> owner.drain(frame.getDrain());
            default -> {
                // A frame type of a newer release is ignored.
            }
        }
    }

    private void welcomed(Welcome welcomed) {
        vertx.cancelTimer(welcomeTimer);
        vertx.cancelTimer(heartbeatTimer);
        // A second welcome comes from a new leader, which has received the registration just now.
        lease.begin(welcome == null ? registered : now(), welcomed.getFenceMillis());
        welcome = welcomed;
        heartbeatTimer = AlignedTimers.every(vertx, Math.max(1, welcomed.getHeartbeatMillis()), this::beat);
        owner.welcomed(this, welcomed);
        steps.welcomed();
    }

    private void beat() {
        if (now() - tokenLooked < TOKEN_LOOK) {
            send("");
            return;
        }
        tokenLooked = now();
        tokens.read().onSuccess(read -> {
            var renewed = read.equals(token) ? "" : read;
            token = read;
            send(renewed);
        }).onFailure(_ -> send(""));
    }

    private void send(String renewedToken) {
        sequence++;
        boolean sent = send(AgentFrame.newBuilder()
                .setHeartbeat(Heartbeat.newBuilder()
                        .setSequence(sequence)
                        .setToken(renewedToken)
                        .setRunning(steps.running().size()))
                .build());
        if (sent) {
            lease.beat(sequence, now());
        }
    }

    @Override
    public void closed(String reason) {
        if (!over) {
            finish();
            owner.lost(this, reason);
        }
    }

    /** Closes the connection without a callback. */
    void abort() {
        finish();
        if (connection != null) {
            connection.abort();
        }
    }

    /** Stops heartbeats and callbacks, and returns the connection for the caller to close; null when there is none. */
    Gateway.@Nullable Connection finish() {
        over = true;
        vertx.cancelTimer(welcomeTimer);
        vertx.cancelTimer(heartbeatTimer);
        return connection;
    }

    String address() {
        return connection == null ? "" : connection.address();
    }

    private long now() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanos());
    }
}
