package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.adapter.codec.EntryCodec;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.EntryStore.Step;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Sends changes to Redis. All small writes of single entries in one turn of the event loop share one call of the script, and succeed or fail each by
 * itself. A deletion has a call of its own, because a full Redis would accept every write that follows it in a script.
 *
 * <p>Used on one Vert.x context.
 */
final class WriteBatches {
    private static final int MAX_WAITING_WRITES = 8_192;
    private static final byte[] NOTHING = new byte[0];

    private final Context context;
    private final Pipeline small;
    private final Pipeline large;
    private final KeptChanges kept;
    private final ChangeLog log;
    private final InstantSource clock;

    private List<Write> gathered = new ArrayList<>();
    private int gatheredBytes;
    private int waiting;

    /** @param bytes the encoded entry; empty: it is deleted */
    private record Encoded(Step step, long version, byte[] bytes) {
        void addTo(List<Stored> written) {
            if (step.entry() != null) {
                written.add(new Stored(step.entry(), version, bytes.length));
            }
        }
    }

    private record Write(Encoded entry, Promise<Optional<List<Stored>>> answer) {}

    WriteBatches(Context context, Pipeline small, Pipeline large, KeptChanges kept, ChangeLog log,
            InstantSource clock) {
        this.context = context;
        this.small = small;
        this.large = large;
        this.kept = kept;
        this.log = log;
        this.clock = clock;
    }

    /** See {@link EntryStore#change}. */
    Future<Optional<List<Stored>>> change(List<Step> steps) {
        if (steps.size() != 1 || steps.getFirst().entry() == null) {
            return sendAlone(steps.stream().map(this::encoded).toList());
        }
        var entry = encoded(steps.getFirst());
        if (entry.bytes().length > RedisStore.SMALL) {
            return sendAlone(List.of(entry));
        }
        if (waiting >= MAX_WAITING_WRITES) {
            return Future.failedFuture(
                    new SwarmException(ErrorCode.EXHAUSTED, "too many writes wait for the memory's Redis: ask again"));
        }
        if (gatheredBytes + entry.bytes().length > RedisStore.SMALL) {
            sendGathered();
        }
        if (gathered.isEmpty()) {
            context.runOnContext(_ -> sendGathered());
        }
        var write = new Write(entry, Promise.promise());
        gathered.add(write);
        gatheredBytes += entry.bytes().length;
        waiting++;
        return write.answer().future();
    }

    private Encoded encoded(Step step) {
        if (step.entry() == null) {
            return new Encoded(step, EntryStore.NONE, NOTHING);
        }
        // Derived from the clock, so that the version of a deleted entry is never used again.
        long version = Math.max(step.expected() + 1, ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant()));
        return new Encoded(step, version, EntryCodec.write(step.entry(), version));
    }

    private Future<Optional<List<Stored>>> sendAlone(List<Encoded> entries) {
        long length = entries.stream().mapToLong(entry -> entry.bytes().length).sum();
        return call(length > RedisStore.SMALL ? large : small, "all", entries).map(answer -> {
            if (answer.type() != ResponseType.MULTI) {
                return unchanged(answer);
            }
            var written = new ArrayList<Stored>(entries.size());
            entries.forEach(entry -> entry.addTo(written));
            return Optional.of(written);
        });
    }

    private void sendGathered() {
        if (gathered.isEmpty()) {
            return;
        }
        var writes = gathered;
        gathered = new ArrayList<>(writes.size());
        gatheredBytes = 0;
        var entries = new ArrayList<Encoded>(writes.size());
        writes.forEach(write -> entries.add(write.entry()));
        call(small, "each", entries).onComplete(answer -> {
            waiting -= writes.size();
            if (answer.succeeded() && answer.result().type() == ResponseType.MULTI) {
                answerEach(writes, answer.result());
            } else if (answer.succeeded() && writes.size() > 1 && isFull(answer.result())) {
                // By itself, a write that frees room is accepted.
                writes.forEach(write -> sendAlone(List.of(write.entry())).onComplete(write.answer()));
            } else {
                var same = answer.succeeded()
                        ? Future.succeededFuture(answer.result()).map(WriteBatches::unchanged)
                        : Future.<Optional<List<Stored>>>failedFuture(answer.cause());
                writes.forEach(write -> write.answer().handle(same));
            }
        });
    }

    private Future<Response> call(Pipeline connection, String mode, List<Encoded> entries) {
        var call = Script.CHANGE.call(entries.size());
        entries.forEach(entry -> call.arg(entry.step().id().toString()));
        call.arg(mode);
        for (var entry : entries) {
            long expected = entry.step().expected();
            call.arg(expected == EntryStore.NONE ? NOTHING : ByteBuffer.allocate(Long.BYTES).putLong(expected).array())
                    .arg(entry.bytes());
        }
        var asked = connection.ask(call);
        kept.written();
        return asked;
    }

    /** The writers are answered before their changes are reported, so that the cache has an entry when it hears of it. */
    private void answerEach(List<Write> writes, Response answer) {
        var letters = answer.get(0).toBytes();
        var done = new ArrayList<ChangeLog.Written>(writes.size());
        for (int at = 0; at < letters.length; at++) {
            var entry = writes.get(at).entry();
            if (letters[at] == 'y') {
                var stored = new ArrayList<Stored>(1);
                entry.addTo(stored);
                done.add(new ChangeLog.Written(entry.step().id(), entry.version(), entry.bytes()));
                writes.get(at).answer().complete(Optional.of(stored));
            } else {
                writes.get(at).answer().complete(Optional.empty());
            }
        }
        log.written(answer.get(1).toString(), Long.parseLong(answer.get(2).toString()), done);
    }

    /** The result of a call that has changed nothing, because of the versions. Throws if Redis has refused it. */
    private static Optional<List<Stored>> unchanged(Response answer) {
        if (answer.toString().equals("0")) {
            return Optional.empty();
        }
        throw refusal(answer);
    }

    static SwarmException refusal(Response answer) {
        return isFull(answer) || answer.toString().contains("No space left")
                ? MemoryCodes.full()
                : new SwarmException(ErrorCode.UNAVAILABLE, "the memory's Redis refuses to write: " + answer);
    }

    private static boolean isFull(Response answer) {
        return answer.toString().contains("OOM");
    }
}
