package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.List;

/** Shortens the arguments of earlier calls, such as the files that a model has written, when its context is full. */
final class LongArguments {
    private static final int MAX_CHARS = 400;
    private static final int KEPT_CHARS = 100;

    private LongArguments() {}

    static boolean in(Entry.Reply reply) {
        return reply.calls().stream().anyMatch(call -> call.arguments().length() > MAX_CHARS);
    }

    /** Changes a reply of any of the three APIs. The arguments stay valid JSON. */
    static void shorten(JsonNode raw) {
        for (var field : List.of("arguments", "input")) {
            for (var call : raw.findParents(field)) {
                var given = call.path(field);
                var shorter = shortened(JsonValues.parse(Dialect.arguments(given)).orElse(given));
                ((ObjectNode) call).set(field, given.isTextual() ? TextNode.valueOf(shorter.toString()) : shorter);
            }
        }
    }

    private static JsonNode shortened(JsonNode value) {
        if (value instanceof ObjectNode fields) {
            fields.properties().forEach(field -> field.setValue(shortened(field.getValue())));
        } else if (value instanceof ArrayNode list) {
            for (int at = 0; at < list.size(); at++) {
                list.set(at, shortened(list.get(at)));
            }
        }
        var text = value.asText();
        return text.length() <= 2 * KEPT_CHARS
                ? value
                : TextNode.valueOf(text.substring(0, text.offsetByCodePoints(KEPT_CHARS, 1))
                        + " [The tool got the whole text. The rest was dropped here to make room.]");
    }
}
