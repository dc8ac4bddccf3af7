package io.claudeflow.swarm.hivemind.leader.agents;

import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.port.MessageRequests.Delivered;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.v1.Message;
import io.claudeflow.swarm.mesh.agent.v1.Received;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** The messages of clients whose receivers have not yet acknowledged or answered them. */
final class ClientMessages {
    /** The sender's UID in the delivery of such a message, which the receiver repeats in its acknowledgement. */
    static final String SENDER = "client";

    private static final int MAX_PENDING_MESSAGES = 4_096;
    private static final Duration ACKNOWLEDGEMENT = Duration.ofSeconds(10);

    private final Map<String, Pending> pending = new HashMap<>();

    /** @param patience for the answer; zero: only for the acknowledgement */
    private record Pending(Agent receiver, Duration patience, long deadline, Promise<Delivered> delivered) {}

    Future<Delivered> await(String id, Agent receiver, Duration patience, long now) {
        if (pending.containsKey(id)) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "a message with requestId " + id + " is still on its way");
        }
        if (pending.size() >= MAX_PENDING_MESSAGES) {
            throw new SwarmException(ErrorCode.EXHAUSTED,
                    MAX_PENDING_MESSAGES + " messages wait for their agents: send it later");
        }
        long deadline = now + (patience.isZero() ? ACKNOWLEDGEMENT : patience).toMillis();
        Promise<Delivered> delivered = Promise.promise();
        pending.put(id, new Pending(receiver, patience, deadline, delivered));
        return delivered.future();
    }

    void received(Received received) {
        var message = pending.get(received.getId());
        if (message == null) {
            return;
        }
        if (!received.getCode().isEmpty()) {
            pending.remove(received.getId());
            message.delivered()
                    .fail(new SwarmException(ErrorCode.EXHAUSTED,
                            message.receiver().name() + " refuses it: " + received.getText()));
        } else if (message.patience().isZero()) {
            pending.remove(received.getId());
            message.delivered().complete(new Delivered(message.receiver().name(), null));
        }
    }

    /** Takes an agent's message if it answers a client's question to that agent; returns whether it did. */
    boolean answered(String agentUid, Message answer) {
        var question = pending.get(answer.getAnswers());
        if (question == null || !question.receiver().uid().equals(agentUid)) {
            return false;
        }
        pending.remove(answer.getAnswers());
        question.delivered().complete(new Delivered(question.receiver().name(), answer.getPayload().toStringUtf8()));
        return true;
    }

    void tick(long now) {
        fail(message -> message.deadline() <= now, "has not answered in time");
    }

    void end() {
        fail(_ -> true, "had not answered when the leader changed");
    }

    private void fail(Predicate<Pending> which, String why) {
        var failed = pending.values().stream().filter(which).toList();
        pending.values().removeIf(which);
        failed.forEach(message -> message.delivered()
                .fail(new SwarmException(ErrorCode.UNAVAILABLE, message.receiver().name() + " " + why
                        + "; it may have the message, so repeat it only with the same requestId")));
    }
}
