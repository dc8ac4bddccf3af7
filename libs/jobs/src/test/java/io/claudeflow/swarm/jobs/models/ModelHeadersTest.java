package io.claudeflow.swarm.jobs.models;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ModelHeadersTest {
    private final ObjectNode llm = JsonNodeFactory.instance.objectNode().put("endpoint", "http://own/v1");

    @Test
    void headersAreAddedReplacedAndRemoved() {
        ModelHeaders.apply(List.of("a=1", "b: x=y", "c=3", "A=2", "c="), llm);
        assertEquals("{\"b\":\"x=y\",\"A\":\"2\"}", llm.path("headers").toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret", "a=secret\nb=2", "X-Api-Key=secret", "Authorization: Bearer secret"})
    void aKeyOrAMalformedHeaderIsRefusedWithoutItsValue(String option) {
        var error = assertThrows(SwarmException.class, () -> ModelHeaders.apply(List.of(option), llm));
        assertFalse(String.valueOf(error.getMessage()).contains("secret"));
    }
}
