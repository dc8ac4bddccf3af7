package io.claudeflow.swarm.memory.adapter.etcd;

import io.claudeflow.swarm.memory.adapter.walk.EntryWalk;
import io.claudeflow.swarm.memory.adapter.walk.RepeatedJob;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes expired entries every minute. etcd's leases alone do not suffice, because all of them start anew whenever etcd restarts or elects
 * another leader. Several gateways can do this at the same time. Runs on its own virtual thread.
 */
final class ExpiredEntryCleaner extends RepeatedJob {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiredEntryCleaner.class);
    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofSeconds(1);
    /** Entries are left to etcd's leases for this time, because those end a little later than the entries. */
    private static final Duration SLACK = Duration.ofSeconds(10);

    private final EntryStore store;
    private final InstantSource clock;

    ExpiredEntryCleaner(EntryStore store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** @param context of the store */
    void start(Context context) {
        var walk = new EntryWalk(context, store);
        repeat("leftovers", () -> collect(walk) ? PERIOD : RETRY);
    }

    private boolean collect(EntryWalk walk) throws InterruptedException {
        try {
            walk.forEach(listed -> {
                if (listed.stored().entry().expired(clock.instant().minus(SLACK))) {
                    walk.ask(() -> delete(listed));
                }
            });
            return true;
        } catch (RuntimeException e) {
            LOG.atDebug().setCause(e).log("etcd does not say what has expired, asking again");
            return false;
        }
    }

    /** Deletes the entry unless it was written again. */
    private Future<Boolean> delete(Listed listed) {
        return store.delete(listed.id(), listed.stored().version());
    }
}
