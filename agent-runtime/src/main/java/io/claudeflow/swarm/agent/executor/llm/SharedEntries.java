package io.claudeflow.swarm.agent.executor.llm;

import io.vertx.core.Future;

/** Port: the entries of the shared memory, in the agent's name. Keys are {@code <namespace>/<key>}. Used on the agent's context. */
public interface SharedEntries {
    Future<String> read(String key);

    Future<Void> write(String key, String text);

    /** The first page of a namespace's entries, as JSON. */
    Future<String> list(String namespace);

    /** Writes an entry that expires together with the long results. */
    Future<Void> archive(String taskUid, String key, String type, String text);
}
