package io.claudeflow.swarm.memory.entry;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.ErrorCode.Blame;
import io.claudeflow.swarm.kit.error.SwarmException;

/** Error codes of the shared memory, in addition to those that all services use. */
public final class MemoryCodes {
    /** The namespace or the key has an invalid format. */
    public static final ErrorCode INVALID_KEY = new ErrorCode("InvalidKey", Blame.USER);
    /** The entry is not in the state that the request expects. */
    public static final ErrorCode PRECONDITION_FAILED = new ErrorCode("PreconditionFailed", Blame.USER);
    /** The entry exists, but is not shared with the writer. */
    public static final ErrorCode NOT_SHARED = new ErrorCode("NotShared", Blame.USER);
    /** The entry is declared by a SwarmMemory, and can be changed only there. */
    public static final ErrorCode MANAGED_BY_RESOURCE = new ErrorCode("ManagedByResource", Blame.USER);
    /** The entry that a SwarmMemory declares already exists and has another owner. */
    public static final ErrorCode KEY_TAKEN = new ErrorCode("KeyTaken", Blame.USER);
    /** The memory is full: something has to be deleted, or the memory has to be enlarged. */
    public static final ErrorCode FULL = new ErrorCode("MemoryFull", Blame.RESOURCE);
    /** The disk with the swarm's data is full. */
    public static final ErrorCode DISK_FULL = new ErrorCode("DiskFull", Blame.RESOURCE);
    /** An agent has reached its storage quota and has to delete something. */
    public static final ErrorCode QUOTA_EXCEEDED = new ErrorCode("QuotaExceeded", Blame.USER);
    /** An agent has exceeded its request rate and has to wait. */
    public static final ErrorCode TOO_MANY_REQUESTS = new ErrorCode("TooManyRequests", Blame.USER);
    /** The backend does not support this operation. */
    public static final ErrorCode NOT_SUPPORTED = new ErrorCode("NotSupportedByBackend", Blame.USER);
    /** The value or its metadata was changed in the backend, or its key is missing: the entry has to be deleted and written again. */
    public static final ErrorCode UNREADABLE = new ErrorCode("ValueUnreadable", Blame.RESOURCE);

    private MemoryCodes() {}

    /** The error of a write to a full disk. */
    public static SwarmException diskFull() {
        return new SwarmException(DISK_FULL, "the disk with the swarm's data is full; make room on it, and try again");
    }

    /** The error of a write to a full memory. */
    public static SwarmException full() {
        return new SwarmException(FULL,
                "the memory is full: delete something, or make spec.memory.size of the SwarmCluster larger");
    }
}
