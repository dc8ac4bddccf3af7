package io.claudeflow.swarm.gateway.adapter.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.vertx.core.buffer.Buffer;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the errors that providers send with the status 200, because they have sent the status before the model failed. */
final class ErrorBodies {
    /** It does not match what a model has written, where quotes are escaped. */
    private static final Pattern ERROR = Pattern.compile("\"error\"\\s*(:\\s*[\"{]|[,}])");

    private ErrorBodies() {}

    /** Hides the keys in a body or in lines of a stream, if they have an error. */
    static Buffer masked(Buffer body, Keys keys) {
        var text = body.toString();
        return ERROR.matcher(text).find() ? Buffer.buffer(keys.masked(text)) : body;
    }

    /** The status that this body should have had; empty if it is no error. */
    static OptionalInt status(String body) {
        if (!ERROR.matcher(body).find()) {
            return OptionalInt.empty();
        }
        var json = parse(body);
        return Stream.of("/error", "/0/error", "/choices/0/error")
                .map(json::at)
                .filter(error -> !error.isEmpty() || !error.asText("").isEmpty())
                .mapToInt(error -> {
                    int code = error.path("code").asInt();
                    return code >= 400 && code < 600 ? code : ProviderQuirks.Refusal.of(0, error.toString()).status();
                })
                .findFirst();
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
