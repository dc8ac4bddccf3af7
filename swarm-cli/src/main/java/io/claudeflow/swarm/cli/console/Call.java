package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A request of the page. A parameter that is absent is empty. */
record Call(Map<String, String> parameters, JsonNode body) {
    /** Handles a request on a virtual thread, and returns an HttpReply, or else what is sent as JSON. */
    @FunctionalInterface
    interface Endpoint {
        Object answer(Call call) throws InterruptedException;
    }

    /** The same as an {@link Endpoint}, for a request whose body is a file of any size. The endpoint limits what it reads. */
    @FunctionalInterface
    interface Upload {
        Object answer(Call call, InputStream bytes) throws InterruptedException, IOException;
    }

    /** A parameter of the path or the query. */
    String get(String name) {
        return parameters.getOrDefault(name, "");
    }

    /** A text field of the body; null if it is absent or blank. */
    @Nullable
    String field(String name) {
        var text = body.path(name).asText("");
        return text.isBlank() ? null : text;
    }
}
