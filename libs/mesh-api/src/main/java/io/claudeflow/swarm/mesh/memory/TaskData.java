package io.claudeflow.swarm.mesh.memory;

import java.time.Duration;

/** What agents and gateways agree on about the data of tasks in the memory. */
public final class TaskData {
    /**
     * The header with a task's UID. It marks the PUT of a long result, whose key is the SHA-256 of the value, or of a conversation as
     * data of that task.
     */
    public static final String TASK_HEADER = "Swarm-Task";
    /** The header of an answer that has a sentence for the task's warnings. */
    public static final String WARNING_HEADER = "Swarm-Warning";
    /** The namespace of archived conversations. */
    public static final String CONVERSATIONS = "conversations";
    /** The type of an archived conversation. */
    public static final String CONVERSATION_TYPE = "conversation";
    /** The type of the conversation of an item that {@code swarm extract} has completed. Nothing needs it, so it gives way when the memory needs room. */
    public static final String ITEM_CONVERSATION_TYPE = "item-conversation";
    /** How long results, conversations and logs are kept after their last write. */
    public static final Duration RETENTION = Duration.ofDays(7);

    /** A row of {@code swarm extract} with a higher number stores its log and its conversation only if it fails or is redone. */
    public static final int LOGGED_ROWS = 10_000;

    /** The path to which an agent posts several requests at once, as {@link io.claudeflow.swarm.mesh.memory.v1.DataRequests}. */
    public static final String BATCH_PATH = "/v1/agent-batch";

    /** The most requests in such a batch. */
    public static final int MAX_BATCH = 64;

    /** So many items of a subtask keep the log of a prompt that succeeds, and have its conversation in the ledger as well as in the memory. */
    public static final int LOGGED_PROMPTS = 256;

    private TaskData() {}
}
