package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.time.AwakeTimer;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Requests to the hive-mind that are not answered yet, by their keys. {@code A} is the type of an answer. Used on one Vert.x context.
 */
final class PendingRequests<K, A> {
    private final Context context;
    private final Consumer<AgentFrame> out;
    private final Terms terms;
    private final Map<K, Open<A>> open = new LinkedHashMap<>();

    /**
     * @param tooMany follows {@code maxOpen} in the error message for a further request
     * @param unknown explains in the error message what a missing answer means
     */
    record Terms(int maxOpen, String tooMany, Duration deadline, String unknown) {}

    private record Open<A>(AgentFrame frame, Promise<A> answer) {}

    PendingRequests(Context context, Consumer<AgentFrame> out, Terms terms) {
        this.context = context;
        this.out = out;
        this.terms = terms;
    }

    /** Sends a request. Fails with Exhausted when too many are unanswered, and with Indeterminate when no answer comes in time. */
    Future<A> send(K key, AgentFrame.Builder request) {
        if (open.size() >= terms.maxOpen()) {
            return Future.failedFuture(new SwarmException(ErrorCode.EXHAUSTED,
                    terms.maxOpen() + " " + terms.tooMany() + "; wait for some of them"));
        }
        Promise<A> answer = Promise.promise();
        var timer = AwakeTimer.start(context.owner(), terms.deadline(),
                () -> answer.tryFail(new SwarmException(ErrorCode.INDETERMINATE,
                        "no answer within " + Durations.format(terms.deadline()) + ": " + terms.unknown())));
        open.put(key, new Open<>(request.build(), answer));
        var answered = answer.future().andThen(_ -> {
            open.remove(key);
            timer.cancel();
        });
        sendAgain(key);
        return answered;
    }

    /** Does nothing if the request is no longer open. */
    void answer(K key, A answer) {
        Optional.ofNullable(open.get(key)).ifPresent(request -> request.answer().tryComplete(answer));
    }

    /** Does nothing if the request is no longer open. */
    void sendAgain(K key) {
        Optional.ofNullable(open.get(key)).map(Open::frame).ifPresent(out);
    }

    /** Sends all unanswered requests again, to a new leader. */
    void sendAgain() {
        open.values().stream().map(Open::frame).toList().forEach(out);
    }

    /** Fails all unanswered requests. */
    void end(SwarmException reason) {
        List.copyOf(open.values()).forEach(request -> request.answer().tryFail(reason));
    }
}
