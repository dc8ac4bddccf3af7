package io.claudeflow.swarm.memory.artifact;

import static io.claudeflow.swarm.kit.error.SwarmException.hasCode;
import static io.claudeflow.swarm.memory.artifact.ArtifactEntries.WRITER;

import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.store.Batches;
import io.claudeflow.swarm.memory.store.Memory;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Moves parts from the memory to the folder, and deletes files that no entry refers to. Both can be interrupted at any moment, and several
 * gateways can do them at once. Used on the memory's context.
 */
public final class FolderMaintenance {
    /** A file is written before its entry, so a younger one may still get it. */
    private static final Duration ENTRY_TIMEOUT = Duration.ofMinutes(1);
    private static final int PARALLEL_MOVES = 4;

    private final Memory memory;
    private final ArtifactEntries entries;
    private final FolderRoom room;
    private final InstantSource clock;

    public FolderMaintenance(Memory memory, FolderRoom room, InstantSource clock) {
        this.memory = memory;
        this.entries = new ArtifactEntries(memory);
        this.room = room;
        this.clock = clock;
    }

    /** Moves parts until so many bytes have left the memory, and completes with the moved bytes. Fails if the folder is full. */
    public Future<Long> move(long bytes) {
        return entries.list(Parts.PREFIX).compose(parts -> {
            Future<Long> moved = Future.succeededFuture(0L);
            long selected = 0;
            for (var batch : parts.stream()
                    .filter(Parts::inMemory)
                    .gather(Gatherers.windowFixed(PARALLEL_MOVES))
                    .toList()) {
                if (selected >= bytes) {
                    break;
                }
                long length = batch.stream().mapToLong(Parts::length).sum();
                selected += length;
                moved = moved.compose(before -> Batches.run(batch, this::move).map(before + length));
            }
            return moved;
        });
    }

    /** The entry loses its content only when the file is durable, and only if nobody has changed or deleted it meanwhile. */
    private Future<Void> move(Listed part) {
        return memory.find(WRITER, part.id()).compose(found -> {
            if (found.isEmpty() || !Parts.inMemory(new Listed(part.id(), found.get()))) {
                return Future.succeededFuture();
            }
            var content = found.get().entry().value().bytes();
            return room.put(Parts.name(part), content, false)
                    .compose(_ -> entries.write(part.id().key(), Parts.IN_FOLDER + content.length, _ -> new byte[0],
                            Condition.version(found.get().version())));
        })
                .recover(cause -> hasCode(cause, MemoryCodes.PRECONDITION_FAILED)
                        || hasCode(cause, MemoryCodes.UNREADABLE)
                                ? Future.succeededFuture()
                                : Future.failedFuture(cause));
    }

    /** Such files remain when a gateway is killed during a write, or when a memory without a volume restarts. */
    public Future<List<Void>> dropOrphans() {
        var before = clock.instant().minus(ENTRY_TIMEOUT);
        return room.folder()
                .owners()
                .compose(owners -> Batches.run(owners, owner -> entries.list(Parts.PREFIX + owner + "/")
                        .map(parts -> parts.stream().map(Parts::name).collect(Collectors.toSet()))
                        .compose(names -> room.folder().retain(owner, names, before))));
    }
}
