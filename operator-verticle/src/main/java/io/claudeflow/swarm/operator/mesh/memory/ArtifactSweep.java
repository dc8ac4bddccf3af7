package io.claudeflow.swarm.operator.mesh.memory;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.mesh.memory.SpareUploads;
import io.claudeflow.swarm.operator.mesh.ledger.HivemindClient;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.retry.SyncLoop;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator's part in freeing the memory of artifacts and other data of tasks. It has a gateway sweep periodically, tells gateways which
 * tasks are deleted and which uploads are spare, and follows the memory's usage. Start it only after a restore has ended.
 */
public final class ArtifactSweep extends SyncLoop {
    private static final Logger LOG = LoggerFactory.getLogger(ArtifactSweep.class);
    private static final Duration USAGE_INTERVAL = Duration.ofSeconds(5);
    private static final int ROUNDS_PER_SWEEP = 6;

    private final MemoryGateway memory;
    private final HivemindClient hivemind;
    private final UploadUse swarmTasks;
    private final Runnable spaceChanged;
    private volatile @Nullable ConditionState space;
    private volatile @Nullable ConditionState folder;
    private long rounds;

    /** @param spaceChanged called when {@link #space} has changed */
    public ArtifactSweep(MemoryGateway memory, HivemindClient hivemind, UploadUse swarmTasks,
            Runnable spaceChanged) {
        this.memory = memory;
        this.hivemind = hivemind;
        this.swarmTasks = swarmTasks;
        this.spaceChanged = spaceChanged;
    }

    @Override
    protected Duration round() {
        try {
            if (memory.ask(new MemoryCommand.ReadUsage()) instanceof MemoryReply.Usage usage
                    && usage.capacityBytes() > 0) {
                var before = space;
                space = MemorySpace.of(usage);
                if (!Objects.equals(before, space)) {
                    spaceChanged.run();
                }
            }
            if (rounds++ % ROUNDS_PER_SWEEP == 0) {
                memory.ask(new MemoryCommand.SweepTaskData());
            }
            if (memory.ask(new MemoryCommand.ReadFileSpace()) instanceof MemoryReply.Files(var files)) {
                var before = folder;
                folder = MemorySpace.of(files).orElse(null);
                if (!Objects.equals(before, folder)) {
                    spaceChanged.run();
                }
            }
        } catch (SwarmException e) {
            LOG.atDebug().setCause(e).log("the memory was not swept; the swarm may have none");
        }
        return USAGE_INTERVAL;
    }

    /** The condition MemorySpaceAvailable; empty: no gateway has reported the usage yet. */
    public Optional<ConditionState> space() {
        return Optional.ofNullable(space);
    }

    /** The condition FolderSpaceAvailable; empty if no gateway has reported a folder. */
    public Optional<ConditionState> folder() {
        return Optional.ofNullable(folder);
    }

    /** Those of the tasks that are neither a SwarmTask nor in the ledger. Blocks, and throws if that is not certain. */
    public Set<String> deleted(Set<String> taskUids) {
        requireRunning();
        var deleted = new HashSet<>(taskUids);
        deleted.removeAll(swarmTasks.owners());
        // The cache is emptied when the operator stops.
        requireRunning();
        if (!deleted.isEmpty()) {
            var found = (HivemindReply.FoundTasks) hivemind.ask(new HivemindCommand.FindTasks(deleted),
                    TraceContext.unsampled());
            deleted.removeAll(found.taskUids());
        }
        return deleted;
    }

    /** Those of the uploads that no task needs any more. Blocks, and throws if that is not certain. */
    public SpareUploads spare(Set<String> names) {
        requireRunning();
        var starts = swarmTasks.starts();
        var spare = swarmTasks.spare(names);
        var toCheck = swarmTasks.toCheck();
        requireRunning();
        if (!spare.isEmpty()) {
            var used = (HivemindReply.FoundTasks) hivemind.ask(new HivemindCommand.FindUploadsInUse(spare.keySet()),
                    TraceContext.unsampled());
            spare.keySet().removeAll(used.taskUids());
        }
        return new SpareUploads(spare.entrySet()
                .stream()
                .map(one -> new SpareUploads.Upload(one.getKey(), one.getValue().orElse(null),
                        toCheck.contains(one.getKey()),
                        swarmTasks.millisAgo(starts.getOrDefault(one.getKey(), List.of()))))
                .toList());
    }

    private void requireRunning() {
        if (!running()) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "the mesh operator does not know all tasks at the moment");
        }
    }
}
