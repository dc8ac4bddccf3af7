package io.claudeflow.swarm.operator.mesh.memory;

import io.claudeflow.swarm.kit.capacity.ByteUsage;
import io.claudeflow.swarm.mesh.artifact.FileSpace;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import java.util.Locale;
import java.util.Optional;

/** Computes the conditions MemorySpaceAvailable and FolderSpaceAvailable. */
final class MemorySpace {

    private static final String FIX = " Delete tasks or entries, or raise spec.memory.size.";
    private static final long GIB = 1L << 30;

    private MemorySpace() {}

    static ConditionState of(MemoryReply.Usage usage) {
        var share = new ByteUsage(usage.usedBytes(), usage.taskLimitBytes());
        var figures = "The memory uses " + (usage.usedBytes() >> 20) + " of " + (usage.capacityBytes() >> 20)
                + " MiB, which is " + share.describe() + " for storing artifacts, long results and logs.";
        if (!share.nearlyFull()) {
            return ConditionState.yes(ConditionCatalog.MEMORY_SPACE_AVAILABLE, ConditionCatalog.MEMORY_HAS_ROOM,
                    figures);
        }
        return ConditionState.no(ConditionCatalog.MEMORY_SPACE_AVAILABLE,
                usage.taskRoomBytes() < MemoryVariables.MAX_VALUE_BYTES
                        ? ConditionCatalog.FULL
                        : ConditionCatalog.NEARLY_FULL,
                figures + FIX);
    }

    /** A folder near its limit is no problem, because the inputs of ended jobs give way. Empty if the swarm has no folder. */
    static Optional<ConditionState> of(FileSpace space) {
        if (!space.store().equals(FileSpace.FOLDER)) {
            return Optional.empty();
        }
        var type = ConditionCatalog.FOLDER_SPACE_AVAILABLE;
        var figures = "The files of tasks use " + size(space.usedBytes()) + " of " + size(space.limitBytes())
                + " (spec.artifacts.size).";
        if (space.roomBytes() > 0) {
            return Optional.of(ConditionState.yes(type, ConditionCatalog.FOLDER_HAS_ROOM, figures));
        }
        return Optional.of(space.usedBytes() < space.limitBytes()
                ? ConditionState.no(type, ConditionCatalog.DISK_FULL, figures + " Their disk is full; make room on it.")
                : ConditionState.no(type, ConditionCatalog.FULL, figures + " Delete tasks, or raise the limit."));
    }

    private static String size(long bytes) {
        return bytes < GIB
                ? Math.ceilDiv(bytes, 1L << 20) + " MiB"
                : String.format(Locale.ROOT, "%.1f GiB", (double) bytes / GIB);
    }
}
