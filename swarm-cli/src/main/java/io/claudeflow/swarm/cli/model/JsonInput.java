package io.claudeflow.swarm.cli.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.adapter.http.Json;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.service.NeuralClient;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.TextDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Reads JSON that a user has saved. */
public final class JsonInput {
    private JsonInput() {}

    /** Throws Invalid. */
    public static JsonNode read(CommandContext context, String file) {
        try {
            var json = Json.read(
                    TextDecoder.read(context.read(file, NeuralClient.LARGEST_FILE)).getBytes(StandardCharsets.UTF_8));
            if (json.isMissingNode()) {
                throw new IOException("it is empty");
            }
            return json;
        } catch (IOException | IllegalArgumentException e) {
            throw new SwarmException(ErrorCode.INVALID,
                    (file.equals("-") ? "standard input" : file) + " is not JSON such as [1, 2.5, 3]: "
                            + String.valueOf(e.getMessage()).lines().findFirst().orElse(""),
                    e);
        }
    }
}
