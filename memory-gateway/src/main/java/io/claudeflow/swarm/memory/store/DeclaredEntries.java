package io.claudeflow.swarm.memory.store;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.cache.NearCache;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.vertx.core.Future;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The entries that SwarmMemory resources declare. Each resource has one entry, which is deleted with it. A register, which is an entry
 * itself, records which resource has which entry. It is updated before an entry is created and after an entry is deleted, so that an
 * interrupted operation leaves no entry without a record. Used on one Vert.x context.
 */
public final class DeclaredEntries {
    /** The prefix of a declared entry's owner, followed by the name of the SwarmMemory. */
    private static final String OWNER = "swarmmemory/";
    private static final EntryId REGISTER = new EntryId("swarm.claudeflow.io", "swarmmemories");
    /** No agent has this name, so no agent can read the register. */
    private static final Labels HIDDEN = new Labels("", List.of(), List.of("-"), Labels.ORDINARY);

    private final NearCache store;
    private final InstantSource clock;
    private final KeyLocks turns = new KeyLocks();

    public DeclaredEntries(NearCache store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** The owner of that SwarmMemory's entry. */
    public static String owner(String name) {
        return OWNER + name;
    }

    /** An entry for internal use: users can read it, agents cannot, and nobody can change it through the API. */
    private static Entry note(Value value, Instant now) {
        return Entry.first(value, HIDDEN, owner("*"), now, null);
    }

    /** Whether the entry is declared by a SwarmMemory, and can be changed only there. */
    public static boolean has(Entry entry) {
        return entry.owner().startsWith(OWNER);
    }

    /**
     * Creates or updates the entry of a SwarmMemory. Fails with KeyTaken, MemoryFull, Unavailable or Indeterminate.
     *
     * @param uid    of the SwarmMemory
     * @param wanted with its {@link #owner}: a SwarmMemory that is recreated under the same name gets its entry back
     */
    public Future<Stored> keep(String uid, EntryId id, Entry wanted) {
        return turns.take(REGISTER, () -> store.reread(id).compose(found -> {
            var there = found.filter(stored -> !stored.entry().expired(clock.instant()));
            var owner = id.equals(REGISTER)
                    ? owner("*")
                    : there.map(stored -> stored.entry().owner()).orElse(wanted.owner());
            if (!owner.equals(wanted.owner())) {
                throw new SwarmException(MemoryCodes.KEY_TAKEN,
                        id + " belongs to " + owner + ": delete it there, or choose another key");
            }
            return register(entries -> entries.put(uid, id))
                    .compose(_ -> there.isPresent() && there.get().entry().says(wanted)
                            ? Future.succeededFuture(there.get())
                            : write(id, there.map(stored -> wanted.over(stored.entry())).orElse(wanted), found));
        }));
    }

    /** Deletes the entries of all other SwarmMemories; completes with their number. */
    public Future<Integer> sweep(Set<String> uids) {
        return turns.take(REGISTER, () -> register(entries -> entries.keySet().retainAll(uids)));
    }

    private Future<Integer> register(Consumer<Map<String, EntryId>> change) {
        return store.reread(REGISTER).compose(found -> {
            var before = found.filter(stored -> has(stored.entry()))
                    .map(stored -> Register.read(stored.entry().value()))
                    .orElse(Map.of());
            var after = new TreeMap<>(before);
            change.accept(after);
            if (after.equals(before)) {
                return Future.succeededFuture(0);
            }
            var left = new HashSet<>(before.values());
            left.removeAll(after.values());
            return delete(left)
                    .compose(_ -> write(REGISTER,
                            note(Register.write(after), clock.instant()), found))
                    .map(_ -> left.size());
        });
    }

    private Future<Void> delete(Collection<EntryId> ids) {
        Future<Void> deleted = Future.succeededFuture();
        for (var id : ids) {
            deleted = deleted.compose(_ -> delete(id));
        }
        return deleted;
    }

    private Future<Void> delete(EntryId id) {
        return store.reread(id)
                .compose(found -> found.isPresent() && has(found.get().entry())
                        ? store.delete(id, found.get().version()).mapEmpty()
                        : Future.succeededFuture());
    }

    private Future<Stored> write(EntryId id, Entry entry, Optional<Stored> before) {
        return store.write(id, entry, before.map(Stored::version).orElse(EntryStore.NONE))
                .map(written -> written.orElseThrow(() -> new SwarmException(ErrorCode.UNAVAILABLE,
                        id + " was written by somebody else at the same time: ask again")));
    }
}
