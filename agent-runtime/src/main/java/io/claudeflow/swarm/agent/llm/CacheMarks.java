package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.mesh.gateway.ModelApi;

/** Claude caches a prompt only up to a block with {@code cache_control}. OpenRouter takes the same blocks in Chat Completions. */
final class CacheMarks {
    /** No model caches a shorter beginning. */
    private static final int MIN_SHARED_CHARS = 1_500;

    private CacheMarks() {}

    /** Other servers of Chat Completions may refuse the field, so all fallbacks have to take it too. */
    static boolean needed(Entry.Prompt prompt) {
        return prompt.api() == ModelApi.MESSAGES || prompt.api() == ModelApi.CHAT && prompt.model() != null
                && prompt.model()
                        .withFallbacks()
                        .stream()
                        .allMatch(choice -> String.valueOf(choice.model()).matches("~?anthropic/.*"));
    }

    /** Marks the end of what the first message shares with those of the other items. */
    static void markShared(ObjectNode message, String system) {
        var text = message.path("content").asText();
        int shared = PromptData.sharedLength(text);
        if (shared > 0 && system.length() + shared >= MIN_SHARED_CHARS) {
            var blocks = message.putArray("content");
            mark(add(blocks, text.substring(0, shared)));
            var _ = add(blocks, text.substring(shared));
        }
    }

    static void markEnd(ArrayNode messages) {
        var last = (ObjectNode) messages.get(messages.size() - 1);
        var content = last.path("content");
        mark(content.isTextual()
                ? add(last.putArray("content"), content.asText())
                : (ObjectNode) content.get(content.size() - 1));
    }

    private static ObjectNode add(ArrayNode blocks, String text) {
        return blocks.addObject().put("type", "text").put("text", text);
    }

    private static void mark(ObjectNode block) {
        block.putObject("cache_control").put("type", "ephemeral");
    }
}
