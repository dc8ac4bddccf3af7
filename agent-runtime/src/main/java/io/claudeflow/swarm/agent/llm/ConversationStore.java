package io.claudeflow.swarm.agent.llm;

/** Port: where a conversation is kept. Its methods block until they have succeeded. */
public interface ConversationStore {
    /** It keeps nothing. */
    ConversationStore NONE = new ConversationStore() {
        @Override
        public void checkpoint(String json) {
            // No later attempt continues such a conversation.
        }

        @Override
        public boolean keep(String name, String json) {
            return true;
        }

        @Override
        public String read(String name) {
            throw new IllegalStateException("nothing was kept");
        }
    };

    /** Returns when the ledger has the checkpoint. Throws if another attempt has replaced this one. */
    void checkpoint(String json);

    /** Stores a part in the shared memory. Returns false if the swarm has none, or if it refuses the part. */
    boolean keep(String name, String json);

    String read(String name);

    /**
     * Takes a checkpoint that is needed only if the step does not end soon. False: the store postpones nothing, and the caller has to store it.
     *
     * @param paid whether it has an answer that is not stored yet
     */
    default boolean postpone(String json, boolean paid) {
        return false;
    }
}
