package io.claudeflow.swarm.operator.mesh.memory;

import io.claudeflow.swarm.api.v1alpha1.SwarmMemory;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.memory.MemoryCommand.KeepEntry;
import io.claudeflow.swarm.mesh.memory.MemoryCommand.ReadEncryption;
import io.claudeflow.swarm.mesh.memory.MemoryCommand.SweepEntries;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.mesh.memory.MemoryReply.Encryption;
import io.claudeflow.swarm.mesh.memory.MemoryReply.Kept;
import io.claudeflow.swarm.operator.shared.retry.SyncLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the entries of the shared memory in line with the SwarmMemories, and reads how the memory encrypts entries. Sends the complete list
 * of SwarmMemories at the start, after each deletion and every 30 seconds, so that entries of deleted ones disappear even if the deletion
 * was missed. No entry is written meanwhile, so that a list never removes a newer entry. Any virtual thread.
 */
public final class MemoryEntrySync extends SyncLoop {
    private static final Logger LOG = LoggerFactory.getLogger(MemoryEntrySync.class);
    private static final Duration EVERY = Duration.ofSeconds(30);

    private final MemoryGateway gateway;
    private final Supplier<List<SwarmMemory>> memories;
    private final ReadWriteLock list = new ReentrantReadWriteLock();
    private final Runnable heard;
    private volatile @Nullable Encryption encryption;

    /**
     * @param memories all SwarmMemories of the namespace in the cache
     * @param heard called when {@link #encryption} has changed
     */
    public MemoryEntrySync(MemoryGateway gateway, Supplier<List<SwarmMemory>> memories, Runnable heard) {
        this.gateway = gateway;
        this.memories = memories;
        this.heard = heard;
    }

    /** Writes an entry to the memory. Fails as the gateway does. */
    Kept keep(KeepEntry entry) {
        return (Kept) locked(list.readLock(), () -> gateway.ask(entry));
    }

    /** A SwarmMemory was deleted: triggers the removal of its entry. Does not block. */
    void deleted() {
        wake();
    }

    /** How the memory encrypts entries; empty: no gateway has answered yet. */
    public Optional<Encryption> encryption() {
        return Optional.ofNullable(encryption);
    }

    @Override
    protected Duration round() {
        sweep();
        look();
        return EVERY;
    }

    private void sweep() {
        try {
            var swept = locked(list.writeLock(), () -> gateway.ask(new SweepEntries(uids())));
            LOG.atDebug().addKeyValue("reply", swept).log("the memory knows which SwarmMemories there are");
        } catch (SwarmException e) {
            LOG.atDebug().setCause(e).log("the memory was not told which SwarmMemories there are; it will be");
        }
    }

    private void look() {
        try {
            var said = (Encryption) gateway.ask(new ReadEncryption());
            if (!said.equals(encryption)) {
                encryption = said;
                heard.run();
            }
        } catch (SwarmException e) {
            LOG.atDebug().setCause(e).log("no gateway says how it encrypts");
        }
    }

    private Set<String> uids() {
        return memories.get()
                .stream()
                .map(memory -> memory.getMetadata().getUid())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static MemoryReply locked(Lock lock, Supplier<MemoryReply> question) {
        lock.lock();
        try {
            return question.get();
        } finally {
            lock.unlock();
        }
    }
}
