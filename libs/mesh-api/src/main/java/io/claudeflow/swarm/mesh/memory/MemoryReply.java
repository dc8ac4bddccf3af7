package io.claudeflow.swarm.mesh.memory;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.mesh.artifact.FileSpace;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Answers of a memory gateway. */
public sealed interface MemoryReply {
    /**
     * The entry exists as declared.
     *
     * @param size       the size of the value, in bytes
     * @param storedSize the size in the backend, in bytes
     * @param reads      the number of reads through this gateway since the last answer
     */
    record Kept(long size, long storedSize, long version, long reads) implements MemoryReply {}

    /** What has become of each item of a command, in their order. */
    record Outcomes(List<Outcome> items) implements MemoryReply {
        public Outcomes {
            items = List.copyOf(items);
        }
    }

    /** @param failure null: the item is done, and there is no message */
    record Outcome(@Nullable ErrorCode failure, String message) {
        public static final Outcome DONE = new Outcome(null, "");
    }

    /** The names of the uploads that the memory no longer has. */
    record LostUploads(List<String> names) implements MemoryReply {
        public LostUploads {
            names = List.copyOf(names);
        }
    }

    /**
     * How full the memory is, as its backend counts it.
     *
     * @param capacityBytes 0: the backend has no limit, or does not report it
     */
    record Usage(long usedBytes, long capacityBytes) implements MemoryReply {
        public static final Usage UNKNOWN = new Usage(0, 0);

        /** The usage up to which the data of tasks is accepted. The last fifth of the memory is for users' entries. */
        public long taskLimitBytes() {
            return capacityBytes - capacityBytes / 5;
        }

        /** The bytes that tasks may still store; negative if the usage is above their limit. */
        public long taskRoomBytes() {
            return capacityBytes == 0 ? Long.MAX_VALUE : taskLimitBytes() - usedBytes;
        }
    }

    /** The room for the files of tasks. */
    record Files(FileSpace space) implements MemoryReply {}

    /** The pieces that the memory does not have, or has only in part. */
    record Missing(List<DataPiece> pieces) implements MemoryReply {
        public Missing {
            pieces = List.copyOf(pieces);
        }
    }

    /** Archives of a task. */
    record Archives(List<StoredArchive> archives) implements MemoryReply {
        public Archives {
            archives = List.copyOf(archives);
        }
    }

    /** Binary content, in Base64. */
    record Bytes(String base64) implements MemoryReply {
        public static Bytes of(byte[] content) {
            return new Bytes(Base64.getEncoder().encodeToString(content));
        }

        public byte[] decoded() {
            return Base64.getDecoder().decode(base64);
        }
    }

    /** @param lost whether the backend has acknowledged writes before, but none in the last seconds */
    record Writes(boolean lost) implements MemoryReply {}

    /** A long result. */
    record Result(String text) implements MemoryReply {}

    /** The stored logs of a task, by step and attempt. */
    record Logs(List<StoredLog> logs) implements MemoryReply {
        public Logs {
            logs = List.copyOf(logs);
        }
    }

    /** Logs by their {@link StoredLog#name}; missing ones are left out. */
    record LogTexts(Map<String, String> texts) implements MemoryReply {
        public LogTexts {
            texts = Map.copyOf(texts);
        }
    }

    /** The number of entries that were deleted because they are no longer declared. */
    record Swept(int entries) implements MemoryReply {}

    /**
     * The state of encryption.
     *
     * @param possible whether there is a key
     * @param settled  whether the newest key is in use, and all readable entries are encrypted with it
     * @param outdated the number of entries that are known to need another key
     */
    record Encryption(boolean possible, boolean settled, long outdated) implements MemoryReply {}
}
