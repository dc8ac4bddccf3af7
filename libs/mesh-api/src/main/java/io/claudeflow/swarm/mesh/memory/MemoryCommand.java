package io.claudeflow.swarm.mesh.memory;

import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Commands from the mesh operator and the hive-mind to the shared memory. All are idempotent, because they describe a desired state. */
public sealed interface MemoryCommand {
    /**
     * Creates or updates the one entry of a SwarmMemory. An entry that it had under another key is deleted; one that is up to date is not
     * written. Answer: Kept. Fails with an explanation when the key belongs to somebody else or the memory is full.
     *
     * @param uid  of the SwarmMemory
     * @param name its name, used in the error message for clients that try to change the entry
     */
    record KeepEntry(String uid, String name, DeclaredEntry entry) implements MemoryCommand {}

    /** Deletes the entries of all SwarmMemories except these UIDs. Answer: Swept. */
    record SweepEntries(Set<String> uids) implements MemoryCommand {
        public SweepEntries {
            uids = Set.copyOf(uids);
        }
    }

    /**
     * Writes the result of a task into the namespace {@code tasks}. Answer: Kept.
     *
     * @param truncated the result is only head and tail of a long one, which is written instead; NotFound if the memory has lost it
     */
    record KeepResult(String key, String result, boolean truncated) implements MemoryCommand {}

    /** Keeps the results of items for later tasks, each independently of the others. Answer: Outcomes. */
    record KeepForReuse(List<Item> items) implements MemoryCommand {
        public KeepForReuse {
            items = List.copyOf(items);
        }

        /** @param result its key is {@code NAME/DIGEST} */
        public record Item(KeepResult result, List<String> warnings, @Nullable List<String> doubts) {}
    }

    /** Begins to delete what deleted tasks and abandoned uploads have left, unless that is under way. Answer: Swept. */
    record SweepTaskData() implements MemoryCommand {}

    /** Reads how full the memory is. Answer: Usage. */
    record ReadUsage() implements MemoryCommand {}

    /** Reads where the files of tasks are kept, and how much room they have. Answer: Files. */
    record ReadFileSpace() implements MemoryCommand {}

    /** Checks which archives and long results of a task are no longer whole. Pieces of other kinds are not checked. Answer: Missing. */
    record FindMissing(String taskUid, List<DataPiece> pieces) implements MemoryCommand {
        public FindMissing {
            pieces = List.copyOf(pieces);
        }
    }

    /**
     * Deletes the archives that the ledger does not count as the task's. Answer: Swept, when that is done.
     *
     * @param finished the {@code StoredArchive.checkpoints} of the conversations that will not go on
     */
    record PruneArtifacts(String taskUid, Set<String> finished) implements MemoryCommand {
        public PruneArtifacts {
            finished = Set.copyOf(finished);
        }
    }

    /** Keeps these uploads from being deleted while a task starts again. Answer: LostUploads. */
    record ClaimUploads(List<String> names) implements MemoryCommand {}

    /**
     * Makes long results last until the task is deleted. Those that are gone are skipped. Answer: Swept.
     *
     * @param keys each as {@code NAMESPACE/KEY}
     * @param conversations whether all conversations of the task stay too
     */
    record KeepWithTask(String taskUid, List<String> keys, boolean conversations) implements MemoryCommand {}

    /**
     * Stores a part of a task's {@code ArchivedRuns}. Part 1 comes first, and replaces an earlier archive. Answer: Swept.
     *
     * @param parts with part 0, which comes last, the number of all parts; else 0
     */
    record StoreRuns(String taskUid, int number, String json, int parts) implements MemoryCommand {}

    /** Reads a long result by its SHA-256. Answer: Result. Fails as NotFound. */
    record ReadResult(String digest) implements MemoryCommand {}

    /** Lists the archives with the changes of a task's completed steps, in their order. Answer: Archives. */
    record ListChanges(String taskUid) implements MemoryCommand {}

    /** Reads one part of an archive. Answer: Bytes. Fails as NotFound. */
    record ReadPart(String taskUid, StoredArchive archive, int number) implements MemoryCommand {}

    /** Reads a value below {@link StoredArchive#PINS}. Answer: Bytes. Fails as NotFound. */
    record ReadPin(String taskUid, String name) implements MemoryCommand {}

    /** Lists the stored logs of a task. Answer: Logs. */
    record ListLogs(String taskUid) implements MemoryCommand {}

    /**
     * Reads logs of a task. The caller limits their bytes. Answer: LogTexts.
     *
     * @param names see {@link StoredLog#name}
     */
    record ReadLogs(String taskUid, List<String> names) implements MemoryCommand {
        public ReadLogs {
            names = List.copyOf(names);
        }
    }

    /**
     * Stores the log of an attempt that has no agent to do so. Answer: Logs, without any.
     *
     * @param step as in {@link StoredLog}
     * @param log in its stored form
     */
    record KeepLog(String taskUid, String step, int attempt, String log) implements MemoryCommand {}

    /** Asks whether the backend still acknowledges the gateway's writes. Answer: Writes. */
    record CheckWrites() implements MemoryCommand {}

    /** Reads the state of encryption. Answer: Encryption. */
    record ReadEncryption() implements MemoryCommand {}

    /** A command and the SwarmCluster that it is meant for. */
    record Request(String clusterUid, MemoryCommand command) {}
}
