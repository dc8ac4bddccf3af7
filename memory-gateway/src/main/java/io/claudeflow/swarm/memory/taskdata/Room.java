package io.claudeflow.swarm.memory.taskdata;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Admits writes of tasks' data while they leave a fifth of the memory free. The backend's own figure decides, so gateways need no shared
 * counter. A gateway measures again after it has written a hundredth of the memory, which limits how far several of them can overshoot.
 */
public final class Room {
    /** The assumed size of an entry's key, metadata and indexes. */
    private static final int ENTRY_OVERHEAD = 512;
    /** How many bytes of the latest writes {@link EntryStore#usage} may miss. etcd misses up to 100 ms of them. */
    private static final long MAX_UNCOUNTED_BYTES = 64L << 20;
    private static final Duration MEASUREMENT_LIFETIME = Duration.ofSeconds(1);
    /** Expendable data starts no search for room this soon after one that has failed. */
    private static final Duration RECLAIM_BACKOFF = Duration.ofSeconds(5);

    private final EntryStore store;
    private final LongSupplier nanos;
    private final Set<Future<?>> writing = new HashSet<>();
    private Reclaimer reclaimer = (usage, _) -> Future.succeededFuture(usage);
    private Future<?> measuring = Future.succeededFuture();
    private MemoryReply.Usage usage = MemoryReply.Usage.UNKNOWN;
    private long validUntil;
    private long backoffUntil;
    /** The bytes that were admitted since the last measurement. */
    private long admitted;

    /** Deletes data to make room. */
    public interface Reclaimer {
        /** Tries to make room for so many bytes, and completes with the usage afterwards. */
        Future<MemoryReply.Usage> reclaim(MemoryReply.Usage usage, long bytes);
    }

    /** @param nanos a monotonic clock */
    public Room(EntryStore store, LongSupplier nanos) {
        this.store = store;
        this.nanos = nanos;
        validUntil = nanos.getAsLong();
        backoffUntil = validUntil;
    }

    /** Called once, before the first write. */
    public void reclaimWith(Reclaimer reclaimer) {
        this.reclaimer = reclaimer;
    }

    /** Runs a write of so many bytes when there is room for it. Fails with MemoryFull or Unavailable. */
    public <T> Future<T> write(long bytes, Supplier<Future<T>> write) {
        return admit(bytes + ENTRY_OVERHEAD, false, write);
    }

    /** Like {@link #write}, for frequent writes whose refusal fails no task. */
    <T> Future<T> writeExpendable(long bytes, Supplier<Future<T>> write) {
        return admit(bytes + ENTRY_OVERHEAD, true, write);
    }

    private <T> Future<T> admit(long bytes, boolean expendable, Supplier<Future<T>> write) {
        if (!measuring.isComplete()) {
            return measuring.compose(_ -> admit(bytes, expendable, write));
        }
        long now = nanos.getAsLong();
        boolean current = now - validUntil < 0
                && (usage.capacityBytes() == 0 || admitted < usage.capacityBytes() / 100);
        if (current && fits(bytes)) {
            return start(bytes, write);
        }
        if (expendable && now - backoffUntil < 0 && !fits(bytes)) {
            return Future.failedFuture(full());
        }
        measuring = measure(bytes);
        return measuring.compose(_ -> fits(bytes) ? start(bytes, write) : Future.failedFuture(full()));
    }

    private boolean fits(long bytes) {
        return admitted + bytes <= usage.taskRoomBytes();
    }

    /** Waits for the running writes first, so that the figure includes them. */
    private Future<?> measure(long bytes) {
        return Future.join(List.copyOf(writing))
                .transform(_ -> store.usage())
                .compose(rough -> bytes + MAX_UNCOUNTED_BYTES <= rough.taskRoomBytes()
                        ? Future.succeededFuture(rough)
                        : store.exactUsage())
                .compose(found -> bytes <= found.taskRoomBytes()
                        ? Future.succeededFuture(found)
                        : reclaimer.reclaim(found, bytes))
                .andThen(measured -> {
                    if (measured.succeeded()) {
                        long now = nanos.getAsLong();
                        usage = measured.result();
                        admitted = 0;
                        validUntil = now + MEASUREMENT_LIFETIME.toNanos();
                        backoffUntil = fits(bytes) ? now : now + RECLAIM_BACKOFF.toNanos();
                    }
                });
    }

    private <T> Future<T> start(long bytes, Supplier<Future<T>> write) {
        admitted += bytes;
        var started = write.get();
        writing.add(started);
        return started.andThen(_ -> writing.remove(started));
    }

    private SwarmException full() {
        return new SwarmException(MemoryCodes.FULL, "the memory is full: " + (usage.usedBytes() >> 20) + " of its "
                + (usage.capacityBytes() >> 20)
                + " MiB are used, and the data of tasks leaves a fifth free for entries;"
                + " delete tasks or entries, or make spec.memory.size of the SwarmCluster larger");
    }
}
