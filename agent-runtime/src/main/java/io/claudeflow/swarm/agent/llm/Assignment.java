package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.mesh.agent.v1.PauseEnd;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What one attempt of a conversation works with.
 *
 * @param prompt used only if the conversation is new
 * @param answer the JSON Schema of the answer; null: any text
 * @param context the size of the model's context in tokens; null: unknown
 * @param pauseEnd how the last pause has ended; its id is empty if there was none
 * @param retried whether a person has just retried the task, possibly with a larger budget
 * @param attachment goes with the first message; null: none
 * @param checkReport how the check of the model's last patch has failed; empty: this is no repair
 * @param splits whether the caller reads the data in parts if the prompt is too long
 */
public record Assignment(Entry.Prompt prompt, List<Tool> tools, @Nullable JsonNode answer, int turns,
        @Nullable Integer context, PauseEnd pauseEnd, boolean retried, Document.@Nullable Attachment attachment,
        String checkReport, boolean splits) {
    private static final int MAX_OUTPUT_LENGTH = 16_000;

    /** The most characters of a tool's output: as many as the context has tokens, which is about a quarter of it. */
    public static int maxOutput(@Nullable Integer context) {
        return Math.min(MAX_OUTPUT_LENGTH, Objects.requireNonNullElse(context, MAX_OUTPUT_LENGTH));
    }
}
