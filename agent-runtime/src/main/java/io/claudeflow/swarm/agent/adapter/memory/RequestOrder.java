package io.claudeflow.swarm.agent.adapter.memory;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Supplier;

/**
 * Lets the requests of steps that are under way overtake those with which further steps begin. In a single queue, hundreds of items would all get their
 * answers before the first one has stored its own. Each step has at most one request that waits here. Used on one Vert.x context.
 */
final class RequestOrder {
    private final int limit;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int open;

    /** @param limit a request that can wait is sent only while fewer requests are open */
    RequestOrder(int limit) {
        this.limit = limit;
    }

    <T> Future<T> atOnce(Supplier<Future<T>> request) {
        var answer = request.get();
        open++;
        return answer.andThen(_ -> {
            open--;
            sendWaiting();
        });
    }

    <T> Future<T> whenQuiet(Supplier<Future<T>> request) {
        Promise<T> answer = Promise.promise();
        waiting.add(() -> atOnce(request).onComplete(answer));
        sendWaiting();
        return answer.future();
    }

    private void sendWaiting() {
        while (open < limit && !waiting.isEmpty()) {
            waiting.remove().run();
        }
    }
}
