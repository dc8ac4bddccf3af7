package io.claudeflow.swarm.kit.replica;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The result of a blocking lookup, which is repeated while it is in use. Used on one Vert.x context. */
public final class RecentLookup<T> {
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(2);
    /** A caller waits for a result that is newer than this, but at most for {@link #MAX_WAIT}. */
    private static final Duration MAX_AGE = Duration.ofSeconds(4);
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private final Vertx vertx;
    private final Callable<T> lookup;
    private Future<T> running = Future.succeededFuture();
    private Future<T> answer = Future.succeededFuture();
    private @Nullable T last;
    private long startedAt;
    private boolean wrong;

    /** @param lookup runs on a worker thread, one call at a time */
    public RecentLookup(Vertx vertx, Callable<T> lookup) {
        this.vertx = vertx;
        this.lookup = lookup;
    }

    /** While lookups fail or hang, the last result stays in use. */
    public Future<T> get() {
        if (wrong && !running.isComplete()) {
            return running.transform(_ -> get());
        }
        if (wrong) {
            wrong = false;
            last = null;
        }
        var known = last;
        long age = System.nanoTime() - startedAt;
        if (running.isComplete() && (known == null || age > REFRESH_INTERVAL.toNanos())) {
            startedAt = System.nanoTime();
            running = vertx.executeBlocking(lookup, false)
                    .<T>map(found -> Objects.requireNonNull(found))
                    .andThen(found -> {
                        if (found.succeeded()) {
                            last = found.result();
                            answer = Future.succeededFuture(found.result());
                        }
                    });
            if (known == null) {
                answer = running;
            } else if (age > MAX_AGE.toNanos()) {
                answer = running.timeout(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS).otherwise(known);
            }
        }
        return answer;
    }

    /** The result has turned out to be wrong, so the next caller waits for a new one. */
    public void forget() {
        wrong = true;
    }
}
