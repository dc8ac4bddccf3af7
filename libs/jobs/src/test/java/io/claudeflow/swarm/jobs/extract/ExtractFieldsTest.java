package io.claudeflow.swarm.jobs.extract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExtractFieldsTest {
    @Test
    void everyFieldIsRequiredAndMayBeNull() throws IOException {
        var fields = ExtractFields
                .parse("fällig am : Date, state:paid | not paid,\n lines[](part, n:integer), tags[],");

        assertEquals(new ObjectMapper().readTree("""
                {"type": "object", "additionalProperties": false, "required": ["fällig am", "state", "lines", "tags"],
                 "title": "Ordered columns", "properties": {
                  "fällig am": {"type": ["string", "null"], "format": "date"},
                  "state": {"anyOf": [{"type": "string", "enum": ["paid", "not paid"]}, {"type": "null"}]},
                  "lines": {"type": ["array", "null"], "items": {"title": "Ordered columns",
                    "type": "object", "additionalProperties": false, "required": ["part", "n"],
                    "properties": {"part": {"type": ["string", "null"]}, "n": {"type": ["integer", "null"]}}}},
                  "tags": {"type": ["array", "null"], "items": {"type": ["string", "null"]}}}}
                """), fields.schema());
        assertEquals(List.of("lines", "tags"), fields.lists());
    }

    @Test
    void aDerivedFieldIsNotLookedUp() {
        var fields = ExtractFields.parse("age:derived integer, summary:derived, total:number")
                .schema()
                .path("properties");

        assertEquals(List.of("integer false", "string false", "number "),
                fields.valueStream()
                        .map(field -> field.at("/type/0").asText() + " " + field.path("x-source").asText())
                        .toList());
    }

    @Test
    void aNameMayHaveANoteInParentheses() {
        var fields = ExtractFields.parse(
                "Net (EUR):number, Tax(%), Weight [kg]:integer, Time (hh:mm), Net (EUR, 2030):text, Lines (all)[](Price (net) each:number), s:a (x)|b");

        assertEquals(
                List.of("Net (EUR)", "Tax(%)", "Weight [kg]", "Time (hh:mm)", "Net (EUR, 2030)", "Lines (all)", "s"),
                fields.schema().path("required").valueStream().map(JsonNode::asText).toList());
        assertEquals("number", fields.schema().at("/properties/Net (EUR)/type/0").asText());
        assertEquals("number",
                fields.schema().at("/properties/Lines (all)/items/properties/Price (net) each/type/0").asText());
        assertEquals("a (x)", fields.schema().at("/properties/s/anyOf/0/enum/0").asText());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', value = {"''#at least one", "a[]()#at least one", "a, a#a is given twice",
        "a:number|null#write a:number", "a:money#is not a type for a", "a:x|#is not a type",
        "a:x|y b:date#is not a type", "a[](b#parentheses",
        "a)(#parentheses",
        "a; b#with commas", "paid|open#NAME:paid|open", "a(b, c)#NAME[](FIELDS)", "a (b:number)#NAME[](FIELDS)",
        "a (number)#write a:number", "a (x|y)#write a:x|y", "tags[ ]#is not a field",
        "total: the gross amount#--prompt",
        "total:number (with tax)#--prompt", "total (the gross amount):number#--prompt",
        "total (what is due after all discounts)#--prompt", "total:number:gross#--prompt"})
    void aMistakeIsExplained(String text, String advice) {
        var message = String.valueOf(assertThrows(SwarmException.class, () -> ExtractFields.parse(text)).getMessage());
        assertTrue(message.contains(advice), message);
    }
}
