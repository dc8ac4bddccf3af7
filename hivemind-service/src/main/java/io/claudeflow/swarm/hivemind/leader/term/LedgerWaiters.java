package io.claudeflow.swarm.hivemind.leader.term;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Requests that wait until a task or decision in the ledger reaches some state, each with its own timeout. */
public final class LedgerWaiters<T> {
    /** Most requests that wait at a time; further ones are refused. */
    public static final int MAX = 4_096;

    private final Function<T, String> id;
    private final Function<String, @Nullable T> latest;
    private final Map<String, List<Waiter<T>>> byId = new HashMap<>();
    private int count;
    private long now;
    private boolean closed;

    private record Waiter<T>(T thing, long until, Predicate<T> enough, Promise<T> promise) {}

    /** @param latest the present state in the ledger; null: it was removed */
    public LedgerWaiters(long now, Function<T, String> id, Function<String, @Nullable T> latest) {
        this.now = now;
        this.id = id;
        this.latest = latest;
    }

    /** Completes once the state is as required, or with the present state after the timeout. */
    public Future<T> until(T thing, Duration longest, Predicate<T> enough) {
        if (enough.test(thing) || !longest.isPositive()) {
            return Future.succeededFuture(thing);
        }
        if (closed) {
            return Future.failedFuture(over());
        }
        if (count >= MAX) {
            return Future.failedFuture(
                    new SwarmException(ErrorCode.EXHAUSTED, MAX + " requests wait already: ask again without wait"));
        }
        var waiter = new Waiter<>(thing, now + longest.toMillis(), enough, Promise.<T>promise());
        byId.computeIfAbsent(id.apply(thing), _ -> new ArrayList<>()).add(waiter);
        count++;
        return waiter.promise().future();
    }

    public void changed(T thing) {
        var those = byId.get(id.apply(thing));
        if (those != null) {
            release(those, thing, waiter -> waiter.enough().test(thing));
            if (those.isEmpty()) {
                byId.remove(id.apply(thing));
            }
        }
    }

    private void release(List<Waiter<T>> those, T thing, Predicate<Waiter<T>> which) {
        var free = those.stream().filter(which).toList();
        those.removeAll(free);
        count -= free.size();
        free.forEach(waiter -> waiter.promise().complete(thing));
    }

    /** Completes the requests whose timeout has passed. */
    public void tick(long passed) {
        now = passed;
        for (var those : List.copyOf(byId.values())) {
            if (those.stream().anyMatch(waiter -> waiter.until() <= now)) {
                var first = those.getFirst().thing();
                release(those, Objects.requireNonNullElse(latest.apply(id.apply(first)), first),
                        waiter -> waiter.until() <= now);
            }
        }
        byId.values().removeIf(List::isEmpty);
    }

    /** Fails all requests, because the leader's term is over. */
    public void close() {
        closed = true;
        var those = byId.values().stream().flatMap(List::stream).toList();
        byId.clear();
        count = 0;
        those.forEach(waiter -> waiter.promise().fail(over()));
    }

    private static SwarmException over() {
        return new SwarmException(ErrorCode.UNAVAILABLE, "this replica leads no more: ask again");
    }
}
