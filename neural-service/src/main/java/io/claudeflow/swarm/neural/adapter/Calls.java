package io.claudeflow.swarm.neural.adapter;

import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.mesh.token.Caller;
import io.claudeflow.swarm.neural.work.Deadline;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives each request of an API its deadline and its span. */
public final class Calls {
    private final Vertx vertx;
    private final Tracer tracer;

    public Calls(Vertx vertx, Tracer tracer) {
        this.vertx = vertx;
        this.tracer = tracer;
    }

    /**
     * Starts the work. The future completes on any thread, by the deadline at the latest.
     *
     * @param parent null: no span is recorded, because there are too many such requests
     */
    public <T> Future<T> run(String name, @Nullable TraceContext parent, Deadline deadline, Supplier<Future<T>> work) {
        var span = parent != null && parent.sampled() ? tracer.start("neural " + name, parent, Map.of()) : null;
        var answer = limited(deadline, Future.succeededFuture().compose(_ -> work.get()));
        return span == null
                ? answer
                : answer.onComplete(_ -> span.end(), cause -> span.fail(String.valueOf(cause.getMessage())));
    }

    /** The result of the work, on the present Vert.x context and by the deadline at the latest. */
    public <T> Future<T> within(Deadline deadline, Future<T> work) {
        return onContext(limited(deadline, work));
    }

    private <T> Future<T> limited(Deadline deadline, Future<T> work) {
        var answer = Promise.<T>promise();
        long timer = vertx.setTimer(deadline.millis(), _ -> answer.tryFail(deadline.exceeded()));
        work.onComplete(result -> {
            if (vertx.cancelTimer(timer)) {
                answer.handle(result);
            }
        });
        return answer.future();
    }

    /** The same result on the present Vert.x context. A reply on the bus does not need that, and is faster without it. */
    public <T> Future<T> onContext(Future<T> result) {
        var context = vertx.getOrCreateContext();
        var answer = Promise.<T>promise();
        result.onComplete(done -> context.runOnContext(_ -> answer.handle(done)));
        return answer.future();
    }

    /** The caller's name if it is an agent. */
    public static @Nullable String agent(Caller caller) {
        return caller instanceof Caller.Agent agent ? agent.name() : null;
    }
}
