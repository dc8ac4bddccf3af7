package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;

/**
 * A text that a test checks. A failed check shows where the text comes from, and all of it.
 *
 * @param source for example "the output of `swarm status`"
 */
record Text(String source, String content) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Checks that it has these parts, in this order. */
    Text says(String... parts) {
        int from = 0;
        for (var part : parts) {
            int at = content.indexOf(part, from);
            assertTrue(at >= 0,
                    () -> "'" + part + (content.contains(part) ? "' comes too early in " : "' is missing in ") + this);
            from = at + part.length();
        }
        return this;
    }

    Text doesNotSay(String part) {
        assertFalse(content.contains(part), () -> "'" + part + "' must not be in " + this);
        return this;
    }

    List<String> lines() {
        return content.lines().toList();
    }

    JsonNode json() {
        try {
            return JSON.readTree(content);
        } catch (JsonProcessingException e) {
            throw new AssertionError("there is no JSON in " + this, e);
        }
    }

    @Override
    public String toString() {
        return source + ":\n" + content;
    }
}
