package io.claudeflow.swarm.memory.taskdata;

import io.claudeflow.swarm.memory.entry.Listed;
import io.vertx.core.Future;
import java.util.List;

/** A kind of tasks' data, as the {@link Sweep} sees it. Deletions complete with the bytes that they have freed. */
public interface DataKind {
    /** The entries that say which tasks have such data. */
    TaskEntries.Range index();

    /** The task of an entry of the index. */
    String taskUid(Listed indexed);

    /** Deletes the data behind entries of the index, whose tasks no longer exist. */
    Future<Long> drop(List<Listed> indexed);

    /** Deletes data whose writer has not finished it, and never will. */
    default Future<Long> dropAbandoned() {
        return Future.succeededFuture(0L);
    }
}
