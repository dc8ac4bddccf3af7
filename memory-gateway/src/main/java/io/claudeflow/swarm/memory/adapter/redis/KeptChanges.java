package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Future;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps readers from seeing changes that could still be lost. A primary shows a change at once, but the change survives the primary only
 * when most copies have it; then it is called kept, like a committed entry in Raft. Each batch of reads ends with a script that names the
 * entries with changes that may not be kept yet. Reads of other entries are answered at once. Reads of these entries wait until the
 * replicas have acknowledged a later write, and fail with Unavailable if they do not. Where writes wait for no replica, nothing is checked.
 *
 * <p>Used on one Vert.x context.
 */
final class KeptChanges {
    /** If more changes than this may not be kept, every read waits. Redis remembers ten times as many. */
    private static final int MAX_UNCONFIRMED_CHANGES = 1_000;

    private final Pipeline writes;
    private final boolean checked;
    private Kept kept = new Kept(-1, 0, "");
    /** The last position that the other gateways have been told through Redis. */
    private String published = "";
    /** The last call of {@link Script#KEEP}, which all writes of a batch share, and the end of its handling. */
    private @Nullable Future<Response> sent;
    private Future<?> confirming = Future.succeededFuture();
    /** The last check that was parsed; all reads of a batch share it. */
    private @Nullable Unkept parsed;

    /** The last change that the primary of an epoch had when most copies had caught up with it. */
    private record Kept(long epoch, long number, String position) {}

    /**
     * The answer of {@link Script#UNKEPT}.
     *
     * @param last the number of the last change
     * @param kept the number up to which all changes are kept
     * @param keys of the entries that later changes concern; null: any entry
     */
    private record Unkept(Response answer, long epoch, long last, long kept, @Nullable NavigableSet<String> keys) {
        static Unkept of(Response answer) {
            var keys = new TreeSet<String>();
            boolean listed = answer.size() > 3;
            if (listed) {
                answer.get(3).forEach(key -> keys.add(key.toString()));
            }
            return new Unkept(answer, number(answer, 0), number(answer, 1), number(answer, 2),
                    listed ? keys : null);
        }
    }

    /** @param writes the connection whose batches wait for the replicas */
    KeptChanges(Pipeline writes, Replicas replicas) {
        this.writes = writes;
        this.checked = replicas.needed() > 0;
    }

    /** Sends a request that reads one entry; completes when what it has read is kept. */
    Future<Response> read(Pipeline connection, Request request, String key) {
        return read(connection, request, keys -> keys.contains(key));
    }

    /** Sends a request that reads entries whose keys have a prefix; completes when what it has read is kept. */
    Future<Response> list(Pipeline connection, Request request, String prefix) {
        return read(connection, request, keys -> {
            var next = keys.ceiling(prefix);
            return next != null && next.startsWith(prefix);
        });
    }

    private Future<Response> read(Pipeline connection, Request request, Predicate<NavigableSet<String>> concerned) {
        var read = connection.ask(request);
        if (!checked || read.failed()) {
            return read;
        }
        return check(connection, MAX_UNCONFIRMED_CHANGES).compose(unkept -> {
            var keys = unkept.keys();
            return keys == null || concerned.test(keys) ? await(unkept).compose(_ -> read) : read;
        });
    }

    /**
     * The number up to which changes are kept, after waiting for all that the requests just given to a connection can see. Call it in the
     * same tick as these requests.
     */
    Future<Long> upTo(Pipeline connection) {
        return checked
                ? check(connection, 0).compose(unkept -> await(unkept).map(unkept.last()).otherwise(unkept.kept()))
                : Future.succeededFuture(Long.MAX_VALUE);
    }

    private Future<Unkept> check(Pipeline connection, int most) {
        return connection.last(() -> Script.UNKEPT.call(0).arg(kept.position()).arg(most)).map(answer -> {
            var unkept = parsed;
            if (unkept == null || unkept.answer() != answer) {
                unkept = Unkept.of(answer);
                parsed = unkept;
            }
            return unkept;
        });
    }

    private Future<?> await(Unkept unkept) {
        if (covered(unkept)) {
            return Future.succeededFuture();
        }
        if (!writes.acknowledged()) {
            return Future.failedFuture(tooFew());
        }
        // The batch that is under way has often made the change itself.
        return confirming.transform(_ -> covered(unkept) || !writes.acknowledged() ? Future.succeededFuture() : send())
                .transform(_ -> covered(unkept) ? Future.succeededFuture() : Future.failedFuture(tooFew()));
    }

    /** Numbers are comparable only within an epoch: the next primary may have given the same number to another change. */
    private boolean covered(Unkept unkept) {
        return unkept.last() <= unkept.kept() || kept.epoch() == unkept.epoch() && unkept.last() <= kept.number();
    }

    private static SwarmException tooFew() {
        return new SwarmException(ErrorCode.UNAVAILABLE,
                "too few copies of the memory have the last change of what is read: ask again");
    }

    /** Call it in the same tick as a write, to learn from the write's acknowledgement what is kept. */
    void written() {
        if (checked && writes.acknowledged()) {
            var _ = send();
        }
    }

    /** Tells the other gateways what is kept, and finds out whether replicas that were lost are back. Call it periodically. */
    void publish() {
        if (checked && (!writes.acknowledged() || !published.equals(kept.position()))) {
            var _ = send();
        }
    }

    private Future<?> send() {
        var told = kept.position();
        var asked = writes.last(() -> Script.KEEP.call(0).arg(told));
        if (asked != sent) {
            sent = asked;
            confirming = asked.map(answer -> confirmed(answer, told));
        }
        return confirming;
    }

    private Kept confirmed(Response answer, String told) {
        if (answer.type() == ResponseType.MULTI) {
            kept = new Kept(number(answer, 0), number(answer, 1), answer.get(2).toString());
            published = told;
        }
        return kept;
    }

    private static long number(Response answer, int index) {
        return Long.parseLong(answer.get(index).toString());
    }
}
