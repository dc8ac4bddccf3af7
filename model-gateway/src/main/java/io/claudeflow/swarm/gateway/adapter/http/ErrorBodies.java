package io.claudeflow.swarm.gateway.adapter.http;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Finds the errors that providers send with the status 200, because they have sent the status before the model failed. */
final class ErrorBodies {
    /** It does not match what a model has written, where quotes are escaped. */
    private static final Pattern ERROR = Pattern.compile("\"error\"\\s*(:\\s*[\"{]|[,}])");
    private static final List<JsonPointer> PLACES = pointers(List.of("/error", "/0/error", "/choices/0/error"));

    private ErrorBodies() {}

    /** Hides the keys in a body or in lines of a stream, if they have an error. */
    static Buffer masked(Buffer body, Keys keys) {
        var text = body.toString();
        return hasError(text) ? Buffer.buffer(keys.masked(text)) : body;
    }

    static boolean hasError(String text) {
        int first = text.indexOf("\"error\"");
        return first >= 0 && ERROR.matcher(text).find(first);
    }

    /** The status that this body should have had; empty if it is no error. */
    static OptionalInt status(JsonNode body) {
        for (var place : PLACES) {
            var error = body.at(place);
            if (error.isObject() && !error.isEmpty() || error.isTextual() && !error.asText().isEmpty()) {
                int code = error.path("code").asInt();
                return OptionalInt
                        .of(code >= 400 && code < 600 ? code : ProviderQuirks.Refusal.of(0, error.toString()).status());
            }
        }
        return OptionalInt.empty();
    }

    /** Compiles JSON pointers, which Jackson would otherwise do for each answer. */
    static List<JsonPointer> pointers(List<String> places) {
        return places.stream().map(JsonPointer::compile).toList();
    }

    /** A MissingNode if the body is not JSON. */
    static JsonNode parse(String body) {
        try {
            return Json.MAPPER.readTree(body);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }
}
