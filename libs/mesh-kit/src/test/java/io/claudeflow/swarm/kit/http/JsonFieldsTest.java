package io.claudeflow.swarm.kit.http;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class JsonFieldsTest {
    private enum Colour {
        RED,
        DARK_BLUE
    }

    @Test
    void allThatIsWrongIsSaidByItsPath() {
        var fields = fields("{'a': 'text', 'b': 11, 'c': {'d': '1h', 'f': 1}, 'g': [{}, 2]}");

        assertEquals("text", fields.text("a", 4));
        assertEquals(null, fields.number("b", 1, 10));
        var nested = fields.object("c");
        assertEquals(Duration.ofHours(1), nested == null ? null : nested.duration("d", Duration.ZERO));
        assertEquals(1, fields.objects("g", 2).size());
        fields.require("h", "what is missed");

        assertEquals(List.of("b: is 11, allowed are whole numbers from 1 to 10",
                "g[1]: is 2, and has to be an object", "h: is missing; it is what is missed",
                "c.f: is not a known field; known are d"), errors(fields::finish));
    }

    @Test
    void whatIsNoObjectHasNoFields() {
        assertEquals(List.of("body: is a list of 0, and has to be a JSON object"), errors(() -> fields("[]")));
        assertDoesNotThrow(() -> fields("").finish());
    }

    @Test
    void allThatIsWrongWithAQueryIsSaid() {
        var query = new QueryParameters(MultiMap.caseInsensitiveMultiMap()
                .add("colour", "DarkBlue")
                .add("limit", "0")
                .add("wait", "2m")
                .add("more", ""), Set.of("wait", "limit", "colour"));

        assertEquals(Colour.DARK_BLUE, query.word("colour", Colour.values()));
        assertEquals(null, query.number("limit", 1, 5));
        assertEquals(null, query.duration("wait", Duration.ofMinutes(1)));

        assertEquals(List.of("more: is not a known parameter; known are colour, limit, wait",
                "limit: is '0', allowed are whole numbers from 1 to 5",
                "wait: is '2m', allowed are durations up to 1m, for example 30s"), errors(query::finish));
    }

    private static JsonFields fields(String json) {
        return JsonFields.of(Buffer.buffer(json.replace('\'', '"')));
    }

    private static List<String> errors(Executable reading) {
        return assertThrows(UnreadableRequestException.class, reading).errors()
                .stream()
                .map(error -> error.field() + ": " + error.detail())
                .toList();
    }
}
