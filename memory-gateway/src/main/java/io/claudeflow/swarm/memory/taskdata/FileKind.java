package io.claudeflow.swarm.memory.taskdata;

import io.vertx.core.Future;

/** The files of tasks, as the {@link Sweep} sees them. */
public interface FileKind extends DataKind {
    /**
     * Deletes the uploads that no task names, and then the inputs of ended jobs, the oldest first, until so many bytes are freed or none is left.
     * Completes with the freed bytes.
     *
     * @param inFolder whether the room is needed in the folder, or else in the memory
     */
    Future<Long> evictUploads(long bytes, boolean inFolder);
}
