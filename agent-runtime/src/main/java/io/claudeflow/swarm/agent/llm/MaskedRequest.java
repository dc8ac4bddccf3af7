package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.Set;

/** Masks the secrets in the JSON of a request to a model. Pure. */
public final class MaskedRequest {
    /** The fields of the providers' APIs that hold text for a model. Pictures, signatures and the names of the protocol have to stay as they are. */
    private static final Set<String> TEXTS = Set.of("content", "text", "output", "system", "instructions", "input",
            "prompt", "stdout", "stderr");

    private MaskedRequest() {}

    /** Returns the body itself if it has no secret. Its texts are searched one by one, because clients escape them in different ways. */
    public static String of(String body, SecretMask mask) {
        var json = mask.isEmpty() ? null : JsonValues.parse(body).orElse(null);
        if (json == null) {
            return mask.on(body);
        }
        var masked = masked(json.deepCopy(), false, mask);
        return masked.equals(json) ? body : masked.toString();
    }

    private static JsonNode masked(JsonNode json, boolean isText, SecretMask mask) {
        switch (json) {
            case ObjectNode object -> object.properties()
                    .forEach(field -> field.setValue(masked(field.getValue(), TEXTS.contains(field.getKey()), mask)));
            case ArrayNode array -> {
                for (int at = 0; at < array.size(); at++) {
                    array.set(at, masked(array.get(at), isText, mask));
                }
            }
            default -> {
                return isText && json.isTextual() ? TextNode.valueOf(mask.on(json.textValue())) : json;
            }
        }
        return json;
    }
}
