package io.claudeflow.swarm.hivemind.adapter.bridge;

import io.claudeflow.swarm.hivemind.adapter.events.EventFeed;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The bus clients of one replica, whatever their transport. Used on one Vert.x context. */
public final class Bridge {
    private final Parts parts;
    private final Set<BridgeSession> sessions = new HashSet<>();
    private final LinkedHashSet<BridgeSession> anonymous = new LinkedHashSet<>();

    /** What serves the addresses. */
    public record Parts(Vertx vertx, CallerAuthenticator callers, EventFeed events, ApiCalls apis, AppTopics topics) {}

    public Bridge(Parts parts) {
        this.parts = parts;
    }

    /** Accepts a connection. The transport passes each frame to the session, and calls {@link #closed} in the end. */
    BridgeSession open(ClientSocket.Transport transport) {
        var session = new BridgeSession(parts, new ClientSocket(transport), anonymous::remove);
        if (sessions.size() >= BridgeLimits.CONNECTIONS) {
            session.close(ErrorCode.EXHAUSTED,
                    "this replica has " + BridgeLimits.CONNECTIONS + " bus clients already: try another one, or later");
            return session;
        }
        if (anonymous.size() >= BridgeLimits.ANONYMOUS) {
            anonymous.removeFirst().close(ErrorCode.EXHAUSTED, "too many clients have not shown a token yet");
        }
        sessions.add(session);
        anonymous.add(session);
        parts.vertx().setTimer(BridgeLimits.LOGIN_MILLIS, _ -> {
            if (anonymous.remove(session)) {
                session.close(ErrorCode.UNAUTHENTICATED, "no valid token within "
                        + BridgeLimits.LOGIN_MILLIS / 1_000 + " s: " + BridgeSession.HOW_TO_LOG_IN);
            }
        });
        return session;
    }

    void closed(BridgeSession session) {
        sessions.remove(session);
        anonymous.remove(session);
        session.closed();
    }

    /** Disconnects the clients whose tokens are no longer valid. Call it every few seconds. */
    public void check() {
        List.copyOf(sessions).forEach(BridgeSession::check);
    }

    public Future<Void> stop() {
        List.copyOf(sessions)
                .forEach(session -> session.close(ErrorCode.UNAVAILABLE, "this replica stops: connect again"));
        return parts.apis().close();
    }
}
