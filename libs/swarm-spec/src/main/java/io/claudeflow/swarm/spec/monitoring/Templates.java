package io.claudeflow.swarm.spec.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;

/** Reads the YAML files of this package. */
final class Templates {
    private Templates() {}

    static JsonNode read(String file) {
        try (var in = Objects.requireNonNull(Templates.class.getResourceAsStream(file), file)) {
            return Serialization.unmarshal(in, JsonNode.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
