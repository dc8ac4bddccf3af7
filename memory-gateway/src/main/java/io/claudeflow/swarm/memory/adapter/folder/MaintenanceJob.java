package io.claudeflow.swarm.memory.adapter.folder;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.adapter.walk.EntryWalk;
import io.claudeflow.swarm.memory.adapter.walk.RepeatedJob;
import io.claudeflow.swarm.memory.artifact.FolderMaintenance;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the maintenance of the folder when the gateway starts, and then at growing intervals. */
public final class MaintenanceJob extends RepeatedJob {
    private static final Logger LOG = LoggerFactory.getLogger(MaintenanceJob.class);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(500);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);
    private static final int PAUSE_GROWTH = 4;

    private final EntryWalk walk;
    private final EntryStore store;
    private final FolderMaintenance maintenance;
    private Duration pause = SHORTEST_PAUSE;

    /** @param context on which the store and the maintenance are called */
    public MaintenanceJob(Context context, EntryStore store, FolderMaintenance maintenance) {
        walk = new EntryWalk(context, store);
        this.store = store;
        this.maintenance = maintenance;
    }

    public Future<Void> start() {
        repeat("folder-maintenance", this::round);
        return Future.succeededFuture();
    }

    private Duration round() throws InterruptedException {
        if (!store.connected()) {
            return SHORTEST_PAUSE;
        }
        try {
            var _ = walk.ask(maintenance::dropOrphans);
            long moved = walk.ask(() -> maintenance.move(Long.MAX_VALUE));
            if (moved > 0) {
                LOG.atInfo().addKeyValue("bytes", moved).log("files of tasks were moved from the memory to the folder");
                pause = SHORTEST_PAUSE;
            }
            var _ = walk.ask(store::shrinkFiles);
        } catch (SwarmException e) {
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .log("the maintenance of the folder has failed; it is tried again");
        }
        var next = pause.multipliedBy(PAUSE_GROWTH);
        pause = next.compareTo(LONGEST_PAUSE) < 0 ? next : LONGEST_PAUSE;
        return pause;
    }
}
