package io.claudeflow.swarm.hivemind.leader.tasks;

import io.claudeflow.swarm.hivemind.leader.callers.CallerIdentity;
import java.util.HashMap;
import java.util.Map;

/** The leader's record of one client's stream. */
final class ConnectedClient {
    final long stream;
    final String session;
    final CallerIdentity caller;
    /** Requests whose end the client was not told yet, by the UID of their task. */
    final Map<String, Long> outstanding = new HashMap<>();
    boolean welcomed;

    ConnectedClient(long stream, String session, CallerIdentity caller) {
        this.stream = stream;
        this.session = session;
        this.caller = caller;
    }
}
