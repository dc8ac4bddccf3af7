package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;

/** Port: the hive-mind's agent gateway. Used on one Vert.x context. */
public interface Gateway {
    /**
     * Opens a stream to a random address of the gateway, and tries the other addresses when it does not answer. Fails when none answers.
     */
    Future<Connection> connect(Listener listener);

    /** Closes the client that all connections share. */
    Future<Void> close();

    /** Receives what happens on a connection, on the context that opened it. */
    interface Listener {
        void frames(List<GatewayFrame> frames);

        /** The stream has ended; called once, and not after {@link Connection#abort}. */
        void closed(String reason);
    }

    /** An open stream. */
    interface Connection {
        /** The gateway's address, for the log. */
        String address();

        /** Sends a frame; frames of one event-loop tick are sent as one message. Does nothing when the stream has ended. */
        void send(AgentFrame frame);

        /** Stops or resumes reading the stream. */
        void pause(boolean paused);

        /** Ends the stream after everything has been sent, and waits at most {@code deadline} until the gateway has ended it too. */
        Future<Void> end(Duration deadline);

        /** Cancels the stream at once; {@link Listener#closed} is not called. */
        void abort();
    }
}
