package io.claudeflow.swarm.cli.csv;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.Map;

/** Turns the fields of a JSON object into the cells of a row. Numbers keep their digits. */
public final class JsonCells {
    private static final JsonFactory JSON = new JsonFactory();

    private JsonCells() {}

    /** Empty if the text is anything else than one object. */
    public static Map<String, String> of(String text) {
        var cells = new LinkedHashMap<String, String>();
        try (var parser = JSON.createParser(text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return cells;
            }
            for (var field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
                var token = parser.nextToken();
                cells.put(field,
                        token.isStructStart() ? nested(parser) : token == JsonToken.VALUE_NULL ? "" : parser.getText());
            }
            return parser.nextToken() == null ? cells : Map.of();
        } catch (IOException notJson) {
            return Map.of();
        }
    }

    private static String nested(JsonParser parser) throws IOException {
        var text = new StringWriter();
        try (var out = JSON.createGenerator(text)) {
            out.copyCurrentStructure(parser);
        }
        return text.toString();
    }
}
