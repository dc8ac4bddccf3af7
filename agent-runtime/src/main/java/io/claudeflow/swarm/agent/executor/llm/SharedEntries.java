package io.claudeflow.swarm.agent.executor.llm;

import io.vertx.core.Future;

/** Port: the entries of the shared memory, in the agent's name. Keys are {@code <namespace>/<key>}. Used on the agent's context. */
public interface SharedEntries {
    /** Reads an entry. For the name of a namespace, it returns the first page of its entries as JSON. */
    Future<String> read(String key);

    Future<Void> write(String key, String text);

    /** Writes an entry that expires together with the long results. */
    Future<Void> archive(String taskUid, String key, String type, String text);
}
