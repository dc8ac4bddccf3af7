package io.claudeflow.swarm.agent.executor.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.agent.llm.ListSchema;
import io.claudeflow.swarm.agent.llm.ProviderSchemas;
import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.Optional;

/**
 * The JSON Schema of a step's answer. All items of a task share one object, so nobody may change its nodes.
 *
 * @param given as the task has it; a missing node if the answer is free text
 * @param lists divides the schema without the keywords that only the swarm knows
 */
record ParsedSchema(JsonNode given, Optional<JsonNode> forProviders, ListSchema lists) {
    private static final LruCache<String, ParsedSchema> RECENT = new LruCache<>(16);

    /** @param text empty: the answer is free text */
    static ParsedSchema of(String text) {
        return RECENT.get(text, () -> {
            var given = JsonValues.parse(text);
            var forProviders = given.map(ProviderSchemas::withoutSourceKeyword);
            return new ParsedSchema(given.orElse(MissingNode.getInstance()), forProviders,
                    new ListSchema(forProviders.orElse(MissingNode.getInstance())));
        });
    }
}
