package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import java.util.List;
import java.util.Objects;

/** Tells a provider what to cache. Writing to a cache costs more than plain input, so only what will be read again is marked. */
final class CacheMarks {
    /** No model caches a shorter beginning. */
    private static final int MIN_SHARED_CHARS = 1_500;

    private final ProviderQuirks.Caching caching;
    private final String textType;

    CacheMarks(ModelApi api, ProviderQuirks.Caching caching) {
        this.caching = caching;
        textType = api == ModelApi.RESPONSES ? "input_text" : "text";
    }

    /** Other servers may refuse the marks, so all fallbacks have to take the same ones. */
    static ProviderQuirks.Caching caching(Entry.Prompt prompt) {
        var kinds = models(prompt).stream()
                .map(model -> ProviderQuirks.Caching.of(prompt.api(), model))
                .distinct()
                .toList();
        return kinds.size() == 1 ? kinds.getFirst() : ProviderQuirks.Caching.AUTOMATIC;
    }

    /** The names of the model and its fallbacks. An unknown name is empty. */
    static List<String> models(Entry.Prompt prompt) {
        return prompt.model() == null
                ? List.of("")
                : prompt.model()
                        .withFallbacks()
                        .stream()
                        .map(choice -> Objects.toString(choice.model(), ""))
                        .toList();
    }

    /** Marks the end of what the first message shares with those of the other items. */
    void markShared(ObjectNode message, String system) {
        var text = message.path("content").asText();
        int shared = PromptData.sharedLength(text);
        if (caching != ProviderQuirks.Caching.AUTOMATIC && shared > 0 && system.length() + shared >= MIN_SHARED_CHARS) {
            var blocks = message.putArray("content");
            mark(add(blocks, text.substring(0, shared)));
            var _ = add(blocks, text.substring(shared));
        }
    }

    /** Caches the messages for the next turn. OpenAI does that unasked. A paused turn at the end has to stay unchanged. */
    void markEnd(ArrayNode messages) {
        if (caching != ProviderQuirks.Caching.CACHE_CONTROL) {
            return;
        }
        int at = messages.size() - 1;
        while (messages.get(at).path("role").asText().equals("assistant")) {
            at--;
        }
        var last = (ObjectNode) messages.get(at);
        var content = last.path("content");
        mark(content.isTextual()
                ? add(last.putArray("content"), content.asText())
                : (ObjectNode) content.get(content.size() - 1));
    }

    /** Keeps OpenAI from caching more than is marked. */
    void limitToMarks(ObjectNode request) {
        if (caching == ProviderQuirks.Caching.BREAKPOINTS) {
            request.putObject("prompt_cache_options").put("mode", "explicit");
        }
    }

    private ObjectNode add(ArrayNode blocks, String text) {
        return blocks.addObject().put("type", textType).put("text", text);
    }

    private void mark(ObjectNode block) {
        if (caching == ProviderQuirks.Caching.BREAKPOINTS) {
            block.putObject("prompt_cache_breakpoint").put("mode", "explicit");
        } else {
            block.putObject("cache_control").put("type", "ephemeral");
        }
    }
}
