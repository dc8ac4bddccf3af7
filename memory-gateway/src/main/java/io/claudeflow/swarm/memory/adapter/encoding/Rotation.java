package io.claudeflow.swarm.memory.adapter.encoding;

import io.claudeflow.swarm.memory.adapter.walk.EntryWalk;
import io.claudeflow.swarm.memory.adapter.walk.RepeatedJob;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Key rotation: re-encrypts entries with the current key, a few at a time, when the gateway starts and whenever a newer key becomes
 * current. Every entry names its key, so an interrupted rotation can resume; and every write is a compare-and-set, so several gateways can
 * do this at the same time. Runs on its own virtual thread.
 */
public final class Rotation extends RepeatedJob {
    private static final Logger LOG = LoggerFactory.getLogger(Rotation.class);
    /** The period for checking which key is current. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofSeconds(30);

    private final EntryStore store;
    private final EntryWalk entries;
    private final Keyring keys;
    private final InstantSource clock;
    private final AtomicLong outdated = new AtomicLong();
    /** The key that all readable entries use. */
    private volatile String settled = "";
    private final AtomicBoolean stale = new AtomicBoolean();
    /** The keys that there were when the last rotation began. */
    private Set<String> tried = Set.of();

    /**
     * @param context of the store
     * @param store   encrypts what is written to it
     */
    public Rotation(Context context, EncodedStore store, Keyring keys, InstantSource clock) {
        this.store = store;
        this.entries = new EntryWalk(context, store);
        this.keys = keys;
        this.clock = clock;
    }

    public Future<Void> start() {
        repeat("key rotation", () -> {
            if (store.connected()) {
                rotate();
            }
            return POLL_INTERVAL;
        });
        return Future.succeededFuture();
    }

    /** The number of entries that are known to need another key than the current one. Any thread. */
    public long outdated() {
        return outdated.get();
    }

    /** Looks at all entries again, because a restore has written some with the keys of their time. Any thread. */
    public void again() {
        stale.set(true);
    }

    /** The progress of the rotation. Call on the store's context. */
    public MemoryReply.Encryption progress() {
        boolean done = keys.newest().filter(key -> key.id().equals(settled)).isPresent();
        return new MemoryReply.Encryption(keys.writing().isPresent(), done, outdated.get());
    }

    private void rotate() throws InterruptedException {
        try {
            var present = entries.ask(() -> Future.succeededFuture(keys.ids()));
            // An older key that was added may open the entries that were unreadable.
            if (stale.getAndSet(false) || outdated.get() > 0 && !tried.containsAll(present)) {
                settled = "";
            }
            tried = present;
            var key = entries.ask(() -> Future.succeededFuture(keys.newest().map(Key::id).orElse(settled)));
            if (!key.equals(settled)) {
                outdated.set(0);
                outdated(key, _ -> outdated.incrementAndGet());
                LOG.atInfo().addKeyValue("key", key).addKeyValue("entries", outdated).log("rotation begins");
                var unreadable = new AtomicLong();
                outdated(key, id -> {
                    if (renew(id)) {
                        outdated.decrementAndGet();
                    } else {
                        unreadable.incrementAndGet();
                    }
                });
                // Other gateways may have re-encrypted some of the counted entries.
                outdated.set(unreadable.get());
                LOG.atInfo().addKeyValue("key", key).addKeyValue("unreadable", unreadable).log("rotation is done");
                settled = key;
            }
        } catch (RuntimeException e) {
            LOG.atWarn().setCause(e).log("rotation broke off, trying again soon");
            Thread.sleep(RETRY);
        }
    }

    /** Calls the action for every entry that needs another key than that one. */
    private void outdated(String key, Consumer<EntryId> action) throws InterruptedException {
        entries.forEach(listed -> {
            if (needsOther(listed, key)) {
                action.accept(listed.id());
            }
        });
    }

    private boolean needsOther(Listed listed, String key) {
        var entry = listed.stored().entry();
        var encoding = entry.value().encoding();
        return encoding != null && encoding.encrypted() && !encoding.key().equals(key)
                && !entry.expired(clock.instant());
    }

    /** Re-encrypts an entry; false when its value is unreadable. */
    private boolean renew(EntryId id) {
        var found = entries.ask(() -> store.read(id)).orElse(null);
        if (found != null && found.entry().value().encoding() != null) {
            return false;
        }
        if (found != null) {
            // If the entry has changed meanwhile, it was written with the newest key too.
            entries.ask(() -> store.write(id, found.entry(), found.version()));
        }
        return true;
    }
}
