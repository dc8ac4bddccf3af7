package io.claudeflow.swarm.memory.port;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.Value;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** A store on its own context, for tests that wait for its answers. */
public final class OpenStore<S extends EntryStore> implements AutoCloseable {
    private static final int AT_ONCE = 100;

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final S store;

    /** Returns when the store is connected. */
    public OpenStore(BiFunction<Vertx, Context, S> open) {
        store = open.apply(vertx, context);
        ask(EntryStore::start);
        Awaitility.await("a connection").until(store::connected);
    }

    /** An entry of that size with meaningless content. */
    public static Entry entry(int bytes) {
        return Entry.first(new Value("text/plain", new byte[bytes]), Labels.NONE, "agent/a", Instant.EPOCH, null);
    }

    /** Calls the store on its context and waits; throws the store's failure. */
    public <T> T ask(Function<S, Future<T>> question) {
        Promise<T> answer = Promise.promise();
        context.runOnContext(_ -> Future.succeededFuture().compose(_ -> question.apply(store)).onComplete(answer));
        return answer.future().await();
    }

    /** Repeats a call until it succeeds. */
    public <T> T insist(Function<S, Future<T>> question) {
        var answer = new AtomicReference<T>();
        Awaitility.await("an answer")
                .atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(SwarmException.class)
                .until(() -> {
                    answer.set(ask(question));
                    return true;
                });
        return answer.get();
    }

    /** Repeats a call for each of the first ids until it succeeds, a few at a time. */
    public <T> List<T> insistOnEach(int ids, BiFunction<S, Integer, Future<T>> question) {
        var answers = new ArrayList<T>(ids);
        for (int from = 0; from < ids; from += AT_ONCE) {
            var some = IntStream.range(from, Math.min(from + AT_ONCE, ids)).boxed().toList();
            // Waits for all calls, so that none is repeated while it is still running.
            answers.addAll(insist(open -> Future.join(some.stream().map(id -> question.apply(open, id)).toList())
                    .map(CompositeFuture::<T>list)));
        }
        return answers;
    }

    /** Creates writers for this store. */
    public Load load() {
        return new Load(vertx, context, store);
    }

    @Override
    public void close() {
        ask(EntryStore::stop);
        vertx.close().await();
    }
}
