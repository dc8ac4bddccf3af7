package io.claudeflow.swarm.memory.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentTypeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{\"a\": [1]}|application/json", "7|application/json",
        "\"x\"|application/json",
        "{\"a\": 1|text/plain; charset=utf-8", "1 2|text/plain; charset=utf-8", "''|text/plain; charset=utf-8",
        "two words|text/plain; charset=utf-8"}, quoteCharacter = '\'')
    void whatNobodySaysIsSeen(String value, String type) {
        var bytes = value.getBytes(StandardCharsets.UTF_8);
        assertEquals(type, ContentType.of(null, bytes));
        assertEquals(type, ContentType.of("application/x-www-form-urlencoded", bytes));
    }

    @Test
    void whatIsNoTextIsBytesAndWhatIsSaidHolds() {
        assertEquals("application/octet-stream", ContentType.of(null, new byte[]{-1}));
        assertEquals("text/html", ContentType.of("text/html", new byte[]{-1}));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"application/json|{\"a\":1,}|line 1, column 8",
        "Application/JSON; charset=utf-8|[1|column 3",
        "application/geo+json|1 2|column 3", "application/json|''|empty",
        "application/json|{\"a\":NaN}|column"}, quoteCharacter = '\'')
    void whatIsCalledJsonIsJson(String type, String value, String where) {
        var refused = assertThrows(SwarmException.class,
                () -> ContentType.of(type, value.getBytes(StandardCharsets.UTF_8)));
        assertTrue(refused.getMessage().contains(where), refused::getMessage);
        assertEquals("application/jsonl", ContentType.of("application/jsonl", value.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void jsonIsUtf8() {
        var saved = "{}".getBytes(StandardCharsets.UTF_16);
        assertEquals(ContentType.BYTES, ContentType.of(null, saved));
        assertTrue(assertThrows(SwarmException.class, () -> ContentType.of(ContentType.JSON, saved)).getMessage()
                .contains("UTF-16"));
        assertEquals(ContentType.BYTES, ContentType.of(null, new byte[]{0, 0, 0, 0x20, 'f', 't', 'y', 'p', -1}),
                "a video");
    }
}
