package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.executor.LlmStep;
import io.claudeflow.swarm.agent.llm.Conversation;
import io.claudeflow.swarm.agent.result.ResultStore;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.taskjson.conversation.ConversationPart;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The checkpoint of a quiet item, which is written only if the ledger does not get the item's result first. Most items thus need none, and a crash still
 * loses no answer that is a second old. Used on the agent's context.
 */
final class PostponedCheckpoint {
    private static final long ANSWER_MILLIS = 500;
    /** A prompt is stored only so that people can see what a slow call has asked. */
    private static final long PROMPT_MILLIS = 10_000;

    private final Vertx vertx;
    private final LlmStep.Quiet step;
    private final String taskUid;
    private final @Nullable ResultStore memory;
    private @Nullable String pending;
    private long timer = -1;
    /** Counts the checkpoints, so that one which has waited for the memory does not replace a later one. */
    private long version;
    private boolean ledgerHasOne;
    private Future<?> writing = Future.succeededFuture();

    /** @param memory null: the swarm has none */
    PostponedCheckpoint(Vertx vertx, LlmStep.Quiet step, String taskUid, @Nullable ResultStore memory) {
        this.vertx = vertx;
        this.step = step;
        this.taskUid = taskUid;
        this.memory = memory;
        step.resultStored().onComplete(_ -> drop());
    }

    /** @param paid whether it has an answer that is not stored yet */
    void set(String json, boolean paid) {
        drop();
        pending = json;
        timer = vertx.setTimer(paid ? ANSWER_MILLIS : PROMPT_MILLIS, _ -> write());
    }

    /** The ledger has a checkpoint of an earlier attempt, or gets a later one of this attempt. */
    void replace() {
        drop();
        ledgerHasOne = true;
    }

    private void drop() {
        vertx.cancelTimer(timer);
        pending = null;
        version++;
    }

    /**
     * Completes when the step's result may be sent. Readers prefer the ledger's conversation, so that must not stay incomplete. It never fails.
     *
     * @param needed whether a later attempt may continue the conversation, or the memory lacks it
     */
    Future<?> beforeResult(boolean needed) {
        if (needed || ledgerHasOne) {
            write();
        }
        return writing;
    }

    private void write() {
        var json = pending;
        if (json == null) {
            return;
        }
        replace();
        long own = version;
        var bytes = json.getBytes(StandardCharsets.UTF_8);
        if (memory == null || bytes.length <= Conversation.INLINE_BYTES) {
            step.checkpoint().accept(CheckpointData.of(bytes));
            return;
        }
        var name = Sha256.hex(json);
        var reference = Json.write(new ConversationPart(ConversationPart.FORMAT, name, List.of(), null));
        writing = memory.keep(taskUid, name, bytes)
                .map(reference.getBytes(StandardCharsets.UTF_8))
                .otherwise(bytes)
                .andThen(data -> {
                    if (own == version) {
                        step.checkpoint().accept(CheckpointData.of(data.result()));
                    }
                });
    }
}
