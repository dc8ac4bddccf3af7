package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.kit.time.LeaseClock;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.Heartbeat;
import io.claudeflow.swarm.mesh.agent.v1.Refused;
import io.claudeflow.swarm.mesh.agent.v1.Register;
import io.claudeflow.swarm.mesh.agent.v1.Welcome;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One connection to the gateway, from registration to its end: sends heartbeats with the renewed token, and passes on the frames for the
 * steps. Cannot be reused; after its end it makes no more callbacks. Used on the {@link SessionLoop}, unless a method says otherwise.
 */
final class SessionLink implements Gateway.Listener {
    /**
     * How long the agent waits for the gateway's welcome (there is none while the hive-mind elects a leader) before it tries another
     * gateway.
     */
    private static final long WELCOME = 10_000;
    private static final long TOKEN_LOOK = 5_000;
    /** While more bytes of frames than this wait for the agent's event loop, the stream is not read. */
    private static final long MAX_WAITING = 16 << 20;

    private final Context loop;
    private final Vertx vertx;
    private final TokenFile tokens;
    private final Lease lease;
    private final LeaseClock clock;
    private final IntSupplier running;
    private final AtomicLong waiting = new AtomicLong();
    private final Owner owner;
    private String token = "";
    private Gateway.@Nullable Connection connection;
    private @Nullable Welcome welcome;
    private long registered;
    private long sequence;
    private long tokenLooked;
    private long welcomeTimer = -1;
    private long heartbeatTimer = -1;
    private volatile boolean over;

    /** The session that this connection belongs to. */
    interface Owner {
        /** A leader has accepted the agent. Called again on the same connection when the leader changes. */
        void welcomed(SessionLink link, Welcome welcome);

        void refused(Refused refused);

        /** A frame for the steps; {@link SessionLink#taken} has to follow. */
        void received(SessionLink link, GatewayFrame frame);

        void lost(String reason);
    }

    SessionLink(Context loop, TokenFile tokens, Lease lease, LeaseClock clock, IntSupplier running, Owner owner) {
        this.loop = loop;
        this.vertx = loop.owner();
        this.tokens = tokens;
        this.lease = lease;
        this.clock = clock;
        this.running = running;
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
            owner.lost("no welcome within " + WELCOME / 1000 + " s");
        });
        opened.send(AgentFrame.newBuilder().setRegister(register).build());
    }

    /** Sends a frame of the steps, unless the connection ends before. Any thread. */
    void report(AgentFrame frame) {
        loop.runOnContext(_ -> send(frame));
    }

    /** Any thread. */
    boolean over() {
        return over;
    }

    /** Sends a frame; false when the hive-mind has not accepted the agent yet or the connection has ended. */
    private boolean send(AgentFrame frame) {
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
            default -> {
                if (waiting.addAndGet(frame.getSerializedSize()) > MAX_WAITING) {
                    regulate();
                }
                owner.received(this, frame);
            }
        }
    }

    /** A received frame no longer waits for the agent's event loop. Any thread. */
    void taken(GatewayFrame frame) {
        if (waiting.getAndAdd(-frame.getSerializedSize()) > MAX_WAITING) {
            loop.runOnContext(_ -> regulate());
        }
    }

    private void regulate() {
        if (connection != null && !over) {
            connection.pause(waiting.get() > MAX_WAITING);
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
                        .setRunning(running.getAsInt()))
                .build());
        if (sent) {
            lease.beat(sequence, now());
        }
    }

    @Override
    public void closed(String reason) {
        if (!over) {
            finish();
            owner.lost(reason);
        }
    }

    /** Closes the connection without a callback. */
    void abort() {
        finish();
        if (connection != null) {
            connection.abort();
        }
    }

    /** Ends the connection without a callback, after what was sent has left or that time is over. */
    Future<Void> end(Duration deadline) {
        if (deadline.isZero() || connection == null) {
            abort();
            return Future.succeededFuture();
        }
        finish();
        return connection.end(deadline);
    }

    private void finish() {
        over = true;
        vertx.cancelTimer(welcomeTimer);
        vertx.cancelTimer(heartbeatTimer);
    }

    String address() {
        return connection == null ? "" : connection.address();
    }

    private long now() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanos());
    }
}
