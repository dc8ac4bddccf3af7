package io.claudeflow.swarm.mesh.grpc;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import java.util.concurrent.TimeUnit;

/**
 * gRPC keepalive: pings a peer that has been silent, and closes the connection when it does not answer, so that no other call uses it. This
 * detects frozen processes, which neither answer nor close their connections. Ends after it has reported a dead peer, or when it is
 * stopped. Used on one Vert.x context.
 */
public final class KeepAlive {
    /** The silence after which a peer is pinged unless {@link #quiet} is called, in milliseconds. */
    private static final long QUIET = 500;
    /** The timeout of the answer, in milliseconds; a busy replica needs less than a second. */
    private static final long ANSWER_TIMEOUT_MILLIS = 1_000;

    private final Vertx vertx;
    private final HttpConnection connection;
    private final Runnable dead;
    private long quiet = QUIET;
    private long patience = ANSWER_TIMEOUT_MILLIS;
    private long heard = now();
    private long timer;
    private boolean pinging;

    /** @param dead called once, when the peer has not answered a ping in time */
    public KeepAlive(Vertx vertx, HttpConnection connection, Runnable dead) {
        this.vertx = vertx;
        this.connection = connection;
        this.dead = dead;
        listen();
    }

    /** The peer has sent something. */
    public void heard() {
        heard = now();
    }

    /** Sets the silence after which the peer is pinged, in milliseconds. A shorter time applies to the present silence too. */
    public void quiet(long millis) {
        boolean shorter = millis < quiet;
        quiet = millis;
        if (shorter && !pinging && vertx.cancelTimer(timer)) {
            listen();
        }
    }

    /** Sets how long the answer to a ping may take, in milliseconds. It is never less than the default, a second. */
    public void patience(long millis) {
        patience = Math.max(ANSWER_TIMEOUT_MILLIS, millis);
    }

    public void stop() {
        vertx.cancelTimer(timer);
    }

    private void listen() {
        pinging = false;
        timer = vertx.setTimer(Math.max(1, heard + quiet - now()), _ -> {
            if (heard + quiet > now()) {
                listen();
            } else {
                ping();
            }
        });
    }

    private void ping() {
        pinging = true;
        long asked = now();
        // A failed ping needs no handling, because the timeout covers it.
        connection.ping(Buffer.buffer(8).appendLong(asked)).onSuccess(_ -> heard()).onFailure(_ -> {});
        timer = vertx.setTimer(patience, _ -> {
            if (heard >= asked) {
                listen();
            } else {
                connection.close().onFailure(_ -> {});
                dead.run();
            }
        });
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
