package io.claudeflow.swarm.memory.port;

import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.memory.SpareUploads;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Port: knows which tasks exist, and which artifacts they have. Futures complete on the caller's context. */
public interface TaskDirectory {
    /** Those of the tasks that no longer exist. Fails with Unavailable if that is not certain. */
    Future<Set<String>> deleted(Set<String> taskUids);

    /** Those of the uploads that no task needs any more. Fails with Unavailable if that is not certain. */
    Future<List<SpareUploads.Upload>> spareUploads(Set<String> names);

    /**
     * The ledger's record of a task's artifacts; empty if it has none. Fails with Unavailable.
     *
     * @param subtasks only those of these subtasks; empty: all
     */
    Future<Optional<HivemindReply.Artifacts>> artifacts(String taskUid, Set<String> subtasks);

    /** Fails with Forbidden unless the agent runs a step of that task now, or with Unavailable. */
    Future<Void> requireHolder(String taskUid, String agent);

    /** False only if it is certain that the agent has run no step of that task. It never fails, because logs must not wait for a leader. */
    Future<Boolean> mayWriteLogs(String taskUid, String agent);
}
