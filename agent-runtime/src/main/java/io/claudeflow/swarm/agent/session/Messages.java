package io.claudeflow.swarm.agent.session;

import com.google.protobuf.ByteString;
import io.claudeflow.swarm.agent.message.Inbox;
import io.claudeflow.swarm.agent.message.IncomingMessage;
import io.claudeflow.swarm.agent.script.OutgoingMessage;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.time.AwakeTimer;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Delivery;
import io.claudeflow.swarm.mesh.agent.v1.Message;
import io.claudeflow.swarm.mesh.agent.v1.Received;
import io.claudeflow.swarm.mesh.agent.v1.Relayed;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives messages between the scripts of this agent and those of other agents. A message is sent again, also to each new
 * leader, until it is answered or times out; the receiver removes duplicates. Used on one Vert.x context.
 */
final class Messages {
    private static final PendingRequests.Terms TERMS = new PendingRequests.Terms(1_000,
            "messages of this agent wait to be taken", Duration.ofSeconds(10), "the message may or may not have come");
    private static final long AGAIN_MILLIS = 250;

    private final Context context;
    private final Consumer<AgentFrame> out;
    private final SessionCounts counts;
    private final Inbox inbox = new Inbox(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    private final PendingRequests<String, Relayed> open;
    private final Map<String, Promise<IncomingMessage>> questions = new HashMap<>();

    Messages(Context context, Consumer<AgentFrame> out, SessionCounts counts) {
        this.context = context;
        this.out = out;
        this.counts = counts;
        open = new PendingRequests<>(context, out, TERMS);
    }

    Inbox inbox() {
        return inbox;
    }

    /**
     * Sends a message; completes with the number of agents that received it. Fails with the gateway's code, or with Indeterminate when no
     * answer came within 10 s.
     *
     * @param answered the question that this message answers; null: none
     */
    Future<Integer> say(OutgoingMessage outgoing, @Nullable IncomingMessage answered) {
        return say(message(outgoing).setAnswers(answered == null ? "" : answered.id()).build());
    }

    /** Sends a question to one agent; completes with its answer, or fails with Unavailable when none comes in time. */
    Future<IncomingMessage> ask(OutgoingMessage outgoing, Duration wait) {
        var message = message(outgoing).setAsks(true).build();
        Promise<IncomingMessage> answer = Promise.promise();
        questions.put(message.getId(), answer);
        var timer = AwakeTimer.start(context.owner(), wait, () -> answer.tryFail(new SwarmException(
                ErrorCode.UNAVAILABLE, outgoing.to() + " did not answer within " + Durations.format(wait))));
        say(message).onFailure(answer::tryFail);
        return answer.future().onComplete(_ -> {
            questions.remove(message.getId());
            timer.cancel();
        });
    }

    private static Message.Builder message(OutgoingMessage outgoing) {
        return Message.newBuilder()
                .setId(UUID.randomUUID().toString())
                .setTo(outgoing.to())
                .setTopic(outgoing.topic())
                .setPayload(ByteString.copyFromUtf8(outgoing.text()));
    }

    private Future<Integer> say(Message message) {
        return open.send(message.getId(), AgentFrame.newBuilder().setMessage(message))
                .compose(answer -> Frames.unlessRefused(answer.getAgents(), answer.getCode(), answer.getText()))
                .onSuccess(_ -> counts.messages().increment());
    }

    /** The gateway's answer to a message. After a temporary failure the message is sent again until its deadline. */
    void relayed(Relayed answer) {
        var code = answer.getCode();
        if (code.equals(ErrorCode.UNAVAILABLE.name()) || code.equals(ErrorCode.EXHAUSTED.name())) {
            context.owner().setTimer(AGAIN_MILLIS, _ -> open.sendAgain(answer.getId()));
        } else {
            open.answer(answer.getId(), answer);
        }
    }

    /** A message from another agent has arrived. */
    void delivered(Delivery delivery) {
        var message = delivery.getMessage();
        var incoming = new IncomingMessage(message.getId(), delivery.getFrom(), message.getTopic(),
                message.getPayload().toStringUtf8(), message.getAsks());
        var answer = Received.newBuilder().setId(message.getId()).setFromUid(delivery.getFromUid());
        if (!message.getAnswers().isEmpty()) {
            // The script may have stopped waiting; an answer never goes to the inbox, where other scripts could read it.
            var question = questions.get(message.getAnswers());
            if (question != null) {
                question.tryComplete(incoming);
            }
        } else if (!inbox.put(incoming)) {
            answer.setCode(ErrorCode.EXHAUSTED.name()).setText("its inbox is full: nobody reads there");
        }
        out.accept(AgentFrame.newBuilder().setReceived(answer).build());
    }

    /** Sends all unanswered messages again, to a new leader. */
    void sayAgain() {
        open.sendAgain();
    }
}
