package io.claudeflow.swarm.hivemind.port;

import io.vertx.core.Future;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Messages from clients to agents. Call on the hive-mind's context. An object is valid for one term. */
public interface MessageRequests {
    /**
     * Sends a message, and completes when the agent has it or, for a question, has answered it. Fails with {@code Unauthenticated},
     * {@code NotFound}, {@code TopologyForbids}, {@code Unavailable} or {@code Exhausted}.
     *
     * @param wait for the answer; zero: the message is not a question
     */
    Future<Delivered> send(String token, Draft draft, Duration wait);

    /**
     * A message to send.
     *
     * @param id    an agent receives each id once
     * @param agent its name, with or without the name of the swarm
     * @param topic empty: none
     */
    record Draft(String id, String agent, String topic, String text) {}

    /**
     * A message that an agent has received.
     *
     * @param answer null: the message was not a question
     */
    record Delivered(String agent, @Nullable String answer) {}
}
