package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

/** Lets the threads of a conversation call the agent, which lives on one Vert.x context. Any thread. */
final class ContextCalls {
    private final Context context;
    private final CompletableFuture<StepOutcome> stopped = new CompletableFuture<>();
    /** The results for which threads are waiting. */
    private final Set<CompletableFuture<?>> awaited = ConcurrentHashMap.newKeySet();

    ContextCalls(Context context) {
        this.context = context;
    }

    /** Makes the present and all later calls throw CancellationException. */
    void stop(StepOutcome outcome) {
        stopped.complete(outcome);
        awaited.forEach(result -> result.cancel(false));
    }

    /** Runs the action at once if the run is stopped already. */
    void onStop(Runnable action) {
        var _ = stopped.thenRun(action);
    }

    /** The outcome of the first {@link #stop}, if there was one. */
    Optional<StepOutcome> stopped() {
        return Optional.ofNullable(stopped.getNow(null));
    }

    /** Blocks until the call has ended, and throws its failure. */
    <T> T await(Supplier<Future<T>> call) {
        return awaitOrAbandon(_ -> call.get());
    }

    /** The same for a call that gets a future which completes if the run is stopped meanwhile. */
    <T> T awaitOrAbandon(Function<Future<Void>, Future<T>> call) {
        var result = new CompletableFuture<T>();
        awaited.add(result);
        if (stopped.isDone()) {
            throw new CancellationException();
        }
        Promise<Void> abandoned = Promise.promise();
        run(() -> Future.succeededFuture()
                .compose(_ -> call.apply(abandoned.future()))
                .onComplete(result::complete, result::completeExceptionally));
        try {
            return result.join();
        } catch (CancellationException e) {
            run(abandoned::complete);
            throw e;
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        } finally {
            awaited.remove(result);
        }
    }

    /** Does not wait. */
    void run(Runnable action) {
        try {
            context.runOnContext(_ -> action.run());
        } catch (RejectedExecutionException closed) {
            // The agent was killed, and nobody needs the outcome.
            stop(StepOutcome.notStarted("the agent has ended"));
        }
    }
}
