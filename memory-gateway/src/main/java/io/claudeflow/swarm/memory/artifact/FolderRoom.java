package io.claudeflow.swarm.memory.artifact;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.port.Folder;
import io.claudeflow.swarm.mesh.artifact.FileSpace;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * Admits files to the folder while it stays within its limit, and leaves the rest of the swarm room on the disk. The folder's own size
 * decides, so gateways need no shared counter. A gateway measures again after it has written a hundredth of the limit, which bounds how far
 * several of them can overshoot. Used on the memory's context.
 */
public final class FolderRoom {
    /** The folder never takes the last bytes of its disk, which the ledger and the memory may need. A small disk keeps a twentieth. */
    private static final long DISK_RESERVE_BYTES = 64L << 20;
    /** Old files give way when the disk has less than this, which the hive-mind and the work of agents may need. A small disk keeps a fifth. */
    private static final long DISK_COMFORT_BYTES = 1L << 30;
    private static final Duration MEASUREMENT_LIFETIME = Duration.ofSeconds(1);
    /** While files still fit, a search for room starts at most this often. */
    private static final Duration RECLAIM_BACKOFF = Duration.ofSeconds(10);
    private static final long BLOCK_BYTES = 4_096;

    private final Folder folder;
    private final long limitBytes;
    private final LongSupplier nanos;
    private final Set<Future<?>> writing = new HashSet<>();
    private LongFunction<Future<Long>> reclaimer = _ -> Future.succeededFuture(0L);
    private Future<?> measuring = Future.succeededFuture();
    private Folder.Usage usage = new Folder.Usage(0, 0, 0);
    private long validUntil;
    private long backoffUntil;
    /** The bytes that were admitted since the last measurement. */
    private long admitted;

    /** @param nanos a monotonic clock */
    public FolderRoom(Folder folder, long limitBytes, LongSupplier nanos) {
        this.folder = folder;
        this.limitBytes = limitBytes;
        this.nanos = nanos;
        validUntil = nanos.getAsLong();
        backoffUntil = validUntil;
    }

    /** Called once, before the first write. The reclaimer tries to delete so many bytes of files, and completes with the freed bytes. */
    public void reclaimWith(LongFunction<Future<Long>> reclaimer) {
        this.reclaimer = reclaimer;
    }

    Folder folder() {
        return folder;
    }

    public Future<FileSpace> space() {
        return folder.usage()
                .map(now -> new FileSpace(FileSpace.FOLDER, now.usedBytes(), limitBytes,
                        Math.max(0, Math.min(limitBytes - now.usedBytes(), diskRoom(now))), limitBytes));
    }

    /**
     * Writes a file when there is room for it. Fails with MemoryFull at the limit, with DiskFull, or with Unavailable.
     *
     * @param reclaim whether other files may give way
     */
    Future<Void> put(String name, byte[] content, boolean reclaim) {
        if (!measuring.isComplete()) {
            return measuring.transform(_ -> put(name, content, reclaim));
        }
        long bytes = Math.ceilDiv(content.length, BLOCK_BYTES) * BLOCK_BYTES;
        if (nanos.getAsLong() - validUntil < 0 && admitted < limitBytes / 100 && fits(bytes)) {
            return start(name, content, bytes);
        }
        // The running writes end first, so that the figure includes them.
        measuring = Future.join(List.copyOf(writing))
                .transform(_ -> measure())
                .compose(_ -> reclaim ? reclaim(bytes) : Future.succeededFuture());
        return measuring.compose(_ -> fits(bytes) ? start(name, content, bytes) : Future.failedFuture(full(bytes)));
    }

    private Future<Void> measure() {
        return folder.usage().onSuccess(found -> {
            usage = found;
            admitted = 0;
            validUntil = nanos.getAsLong() + MEASUREMENT_LIFETIME.toNanos();
        }).mapEmpty();
    }

    /** Nothing gives way on a disk that something else has filled, because that would lose files and might not help. */
    private Future<Void> reclaim(long bytes) {
        long overLimit = usage.usedBytes() + bytes - limitBytes;
        long wanted = Math.max(overLimit,
                Math.min(DISK_COMFORT_BYTES, usage.diskBytes() / 5) + bytes - usage.diskFreeBytes());
        if (wanted <= 0 || diskRoom(usage) < 0 || fits(bytes) && nanos.getAsLong() - backoffUntil < 0) {
            return Future.succeededFuture();
        }
        backoffUntil = nanos.getAsLong() + RECLAIM_BACKOFF.toNanos();
        // A hundredth more is freed, so that the next writes need no search of their own.
        var freed = reclaimer.apply(wanted + limitBytes / 100);
        return freed.transform(_ -> measure()).compose(_ -> fits(bytes) ? Future.succeededFuture() : freed.mapEmpty());
    }

    private static long diskRoom(Folder.Usage usage) {
        return usage.diskFreeBytes() - Math.min(DISK_RESERVE_BYTES, usage.diskBytes() / 20);
    }

    private boolean fits(long bytes) {
        return admitted + bytes <= Math.min(limitBytes - usage.usedBytes(), diskRoom(usage));
    }

    private Future<Void> start(String name, byte[] content, long bytes) {
        admitted += bytes;
        var started = folder.put(name, content);
        writing.add(started);
        return started.andThen(_ -> writing.remove(started));
    }

    private SwarmException full(long bytes) {
        return admitted + bytes > diskRoom(usage)
                ? MemoryCodes.diskFull()
                : new SwarmException(MemoryCodes.FULL, "the folder for the files of tasks is full: "
                        + (usage.usedBytes() >> 20)
                        + " of its " + (limitBytes >> 20)
                        + " MiB are used; delete tasks, or make spec.artifacts.size of the SwarmCluster larger");
    }
}
