package io.claudeflow.swarm.hivemind.adapter.http;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The connections of the gateway's port. Closes those that send no request for too long; for HTTP/1.1 this applies between requests too.
 * HTTP/2 connections stay open after their first request, because they may carry streams of agents, which can be silent for any time. Used
 * on one Vert.x context.
 */
final class Connections {
    private final Vertx vertx;
    private final int most;
    private final Duration idle;
    private final Map<HttpConnection, Use> open = new HashMap<>();
    private int http1;

    private static final class Use {
        long timer;
        boolean http1;
        int requests;
    }

    /**
     * @param most limit for concurrent HTTP/1.1 connections
     * @param idle time after which an idle connection is closed
     */
    Connections(Vertx vertx, int most, Duration idle) {
        this.vertx = vertx;
        this.most = most;
        this.idle = idle;
    }

    void opened(HttpConnection connection) {
        var use = new Use();
        use.timer = expire(connection);
        open.put(connection, use);
        connection.closeHandler(_ -> closed(connection));
    }

    private long expire(HttpConnection connection) {
        return vertx.setTimer(idle.toMillis(), _ -> connection.close().onComplete(_ -> closed(connection)));
    }

    void closed(HttpConnection connection) {
        var use = open.remove(connection);
        if (use != null) {
            vertx.cancelTimer(use.timer);
            http1 -= use.http1 ? 1 : 0;
        }
    }

    /** Call when a request arrives. False: there are too many HTTP/1.1 connections, and the request must be refused. */
    boolean begun(HttpServerRequest request) {
        var use = open.get(request.connection());
        if (use == null) {
            return true;
        }
        vertx.cancelTimer(use.timer);
        use.requests++;
        if (!use.http1 && request.version() != HttpVersion.HTTP_2) {
            use.http1 = true;
            http1++;
        }
        return !use.http1 || http1 <= most;
    }

    /** Call when a request was answered. */
    void ended(HttpServerRequest request) {
        var use = open.get(request.connection());
        if (use != null && --use.requests == 0 && use.http1) {
            use.timer = expire(request.connection());
        }
    }
}
