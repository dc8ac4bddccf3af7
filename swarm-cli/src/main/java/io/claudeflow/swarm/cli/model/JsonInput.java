package io.claudeflow.swarm.cli.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads JSON that a user has saved. */
final class JsonInput {
    private static final Pattern START = Pattern.compile("[\\s\\x00\\xEF\\xBB\\xBF\\xFE\\xFF]*+[\\[{]");

    private JsonInput() {}

    /** Empty unless the file begins with a list or an object, in any encoding. Throws Invalid. */
    public static Optional<JsonNode> read(String name, byte[] saved) {
        if (!START.matcher(new String(saved, StandardCharsets.ISO_8859_1)).lookingAt()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Json.read(saved));
        } catch (IOException | IllegalArgumentException e) {
            throw new SwarmException(ErrorCode.INVALID,
                    name + " is not JSON such as [1, 2.5, 3]: "
                            + String.valueOf(e.getMessage()).lines().findFirst().orElse(""),
                    e);
        }
    }
}
