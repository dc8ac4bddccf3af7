package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.workspace.ItemRun;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.claudeflow.swarm.taskjson.conversation.ConversationPart;
import io.vertx.core.Future;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Leaves the conversation of an attempt where it can be read after the task's end. Used on the agent's context.
 *
 * @param entries null if the swarm has no shared memory
 * @param task the name of the task
 */
record ConversationArchive(@Nullable SharedEntries entries, StepKey key, String task, ItemRun items, RunOutput output) {
    /**
     * Fails if the conversation is wanted, and the memory has not taken it.
     *
     * @param checkpoint the last one of the conversation; null if there was no conversation
     */
    Future<?> store(@Nullable String checkpoint, StepOutcome ended) {
        boolean succeeded = ended.end() == StepOutcome.End.SUCCEEDED;
        if (checkpoint == null || entries == null || succeeded && items.isLateRow()) {
            return Future.succeededFuture();
        }
        var json = Json.write(
                new ConversationPart.Archived(key.taskUid(), task, key.path(), key.attempt(), Instant.now(),
                        checkpoint));
        var type = succeeded && items.isOfExtract() ? TaskData.ITEM_CONVERSATION_TYPE : TaskData.CONVERSATION_TYPE;
        return entries.archive(key.taskUid(), ConversationPart.archiveKey(key), type, json)
                .onSuccess(_ -> output.stored(DataPiece.Kind.CONVERSATION, json))
                .onFailure(cause -> output.warn(
                        "the conversation can be read only while the hive-mind keeps the task: " + cause.getMessage()));
    }
}
