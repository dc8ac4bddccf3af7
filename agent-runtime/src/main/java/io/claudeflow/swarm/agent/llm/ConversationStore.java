package io.claudeflow.swarm.agent.llm;

/** Port: where a conversation is kept. Its methods block until they have succeeded. */
public interface ConversationStore {
    /** Returns when the ledger has the checkpoint. Throws if another attempt has replaced this one. */
    void checkpoint(String json);

    /** Stores a part in the shared memory. Returns false if the swarm has none, or if it refuses the part. */
    boolean keep(String name, String json);

    String read(String name);
}
