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
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Requests of one step to the hive-mind that are not answered yet, numbered from 1; at most {@value #MAX_OPEN_REQUESTS}. Used on one Vert.x context. */
abstract sealed class PendingRequests<T> permits PendingBallots, PendingSubmissions, ReferencedVariables, ResultPages {
    static final int MAX_OPEN_REQUESTS = 64;

    private final Context context;
    private final Consumer<AgentFrame> out;
    private final Duration deadline;
    private final String what;
    private final String unknown;
    private final Map<Long, Open<T>> open = new LinkedHashMap<>();
    private long number;

    private record Open<T>(AgentFrame frame, Promise<T> answer, AwakeTimer timer) {}

    /**
     * @param what    names the requests in error messages, in the plural
     * @param unknown explains in the error message what a missing answer means
     */
    PendingRequests(Context context, Consumer<AgentFrame> out, Duration deadline, String what, String unknown) {
        this.context = context;
        this.out = out;
        this.deadline = deadline;
        this.what = what;
        this.unknown = unknown;
    }

    /** Sends a request. Fails with Exhausted when too many are unanswered, and with Indeterminate when no answer comes in time. */
    Future<T> say(LongFunction<AgentFrame> question) {
        if (open.size() >= MAX_OPEN_REQUESTS) {
            return Future.failedFuture(new SwarmException(ErrorCode.EXHAUSTED,
                    MAX_OPEN_REQUESTS + " " + what + " of this step wait for their answer; wait for some of them"));
        }
        long mine = ++number;
        var frame = question.apply(mine);
        Promise<T> answer = Promise.promise();
        var timer = AwakeTimer.start(context.owner(), deadline, () -> {
            open.remove(mine);
            answer.tryFail(new SwarmException(ErrorCode.INDETERMINATE,
                    "no answer within " + Durations.format(deadline) + ": " + unknown));
        });
        open.put(mine, new Open<>(frame, answer, timer));
        out.accept(frame);
        return answer.future();
    }

    /** False when the request is no longer open. */
    boolean complete(long question, T answer) {
        var waiting = take(question);
        return waiting != null && waiting.answer().tryComplete(answer);
    }

    void fail(long question, SwarmException cause) {
        var waiting = take(question);
        if (waiting != null) {
            waiting.answer().tryFail(cause);
        }
    }

    private @Nullable Open<T> take(long question) {
        var waiting = open.remove(question);
        if (waiting != null) {
            waiting.timer().cancel();
        }
        return waiting;
    }

    /** Sends all unanswered requests again, to a new leader. */
    void sayAgain() {
        open.values().forEach(waiting -> out.accept(waiting.frame()));
    }

    /** Fails all unanswered requests, because the step has ended. */
    void end(SwarmException reason) {
        List.copyOf(open.keySet()).forEach(question -> fail(question, reason));
    }
}
