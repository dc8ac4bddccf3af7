package io.claudeflow.swarm.hivemind.leader.term;

import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.port.VolumeBudget;
import io.claudeflow.swarm.kit.capacity.ByteUsage;
import io.claudeflow.swarm.kit.capacity.LiveHeap;
import io.claudeflow.swarm.kit.capacity.PodHeap;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.Capacity;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the ledger has room for new work. The limit is derived from the leader's volume and heap, and all replicas are assumed to have the
 * same. Reports of agents, cancellations and deletions are never refused.
 */
public final class Admission {
    /** The rest of the heap is for results of running tasks, the log's cache, events, requests and the young generation. */
    private static final int LEDGER_HEAP_PERCENT = 25;

    private final LedgerView view;
    private final Supplier<VolumeBudget> volume;
    private final PodHeap heap;
    /** The bytes that were admitted, and are not in the view yet. */
    private long inFlightBytes;

    /** The kinds of work that need room. Each kind is admitted up to its own percentage of a limit. */
    public enum Work {
        NEW(100),
        /** A change of a task, or a task that a running script or an open decision needs. */
        CONTINUED(110);

        private final int maxPercent;

        Work(int maxPercent) {
            this.maxPercent = maxPercent;
        }
    }

    public Admission(LedgerView view, Supplier<VolumeBudget> volume, PodHeap heap) {
        this.view = view;
        this.volume = volume;
        this.heap = heap;
    }

    /** Calls {@code write} if there is room, and counts the bytes until it has completed. Fails with Exhausted otherwise. */
    public <T> Future<T> admit(Work work, long bytes, Supplier<Future<T>> write) {
        var full = exceeded(work);
        if (full != null) {
            return Future.failedFuture(
                    new SwarmException(ErrorCode.EXHAUSTED, "the swarm takes no new work, because " + full.describe()));
        }
        var written = write.get();
        inFlightBytes += bytes;
        return written.onComplete(_ -> inFlightBytes -= bytes);
    }

    private @Nullable Capacity exceeded(Work work) {
        if (ledgerUsage().percent() >= work.maxPercent) {
            return ledger();
        }
        if (volume.get().usage().full()) {
            return volume();
        }
        return heap.shared() && LiveHeap.usage().percent() >= work.maxPercent ? sharedHeap() : null;
    }

    /**
     * Whether no further step should start, because the results of SwarmTasks pile up faster than the mesh operator collects them. The operator leaves
     * at most a quarter of the limit, or one task, in the ledger, so this condition ends when the operator has caught up.
     */
    public boolean resultsPileUp() {
        return view.size().endedSwarmTasks() > 1 && view.size().endedSwarmTaskBytes() > ledgerUsage().limit() / 2;
    }

    /** Whether the results of unfinished tasks take half of the ledger. */
    public boolean interimResultsCrowd() {
        return view.size().interimBytes() > ledgerUsage().limit() / 2;
    }

    public List<Capacity> capacity() {
        return heap.shared() ? List.of(ledger(), volume(), sharedHeap()) : List.of(ledger(), volume());
    }

    ByteUsage ledgerUsage() {
        return new ByteUsage(view.size().total() + inFlightBytes, Math.min(volume.get().ledger(), heapLimit()));
    }

    private long heapLimit() {
        return heap.bytes() / 100 * LEDGER_HEAP_PERCENT;
    }

    /** Names the setting that limits the ledger at present. */
    String howToEnlarge() {
        return volume.get().ledger() < heapLimit() ? "raise spec.hiveMind.databaseSize" : heap.howToEnlarge("hivemind");
    }

    private Capacity ledger() {
        return new Capacity(Capacity.LEDGER, "the hive-mind's ledger", ledgerUsage(),
                "let tasks end, cancel or delete some, or " + howToEnlarge());
    }

    private Capacity volume() {
        return new Capacity(Capacity.VOLUME, "the hive-mind's volume", volume.get().usage(),
                "raise spec.hiveMind.databaseSize, or free space on the disk if the volume shares one");
    }

    private static Capacity sharedHeap() {
        return new Capacity(Capacity.HEAP, "the local cluster's heap", LiveHeap.usage(),
                "delete SwarmTasks that you no longer need, or " + LiveHeap.howToEnlargeLocally());
    }
}
