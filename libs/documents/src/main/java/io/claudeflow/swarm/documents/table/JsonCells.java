package io.claudeflow.swarm.documents.table;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Turns JSON into the cells of a row. Numbers keep their digits. */
public final class JsonCells {
    static final JsonFactory JSON = new JsonFactory();

    private JsonCells() {}

    /** @param text as a table shows it: a string has no quotation marks, and null is empty */
    public record Cell(String text, Type type) {
        public static final Cell EMPTY = new Cell("", Type.NULL);

        public static Cell of(String text) {
            return new Cell(text, Type.STRING);
        }
    }

    public enum Type {
        STRING, NUMBER, BOOLEAN, NULL,
        /** An object or an array. */
        NESTED
    }

    /** The fields of an object. Empty if the text is anything else than one object. */
    public static Map<String, Cell> of(String text) {
        var cells = new LinkedHashMap<String, Cell>();
        try (var parser = JSON.createParser(text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return cells;
            }
            for (var field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
                cells.put(field, next(parser));
            }
            return parser.nextToken() == null ? cells : Map.of();
        } catch (IOException notJson) {
            return Map.of();
        }
    }

    /** Empty if the text is anything else than one JSON value. */
    public static Optional<Cell> value(String text) {
        try (var parser = JSON.createParser(text)) {
            var cell = text.isBlank() ? null : next(parser);
            return Optional.ofNullable(parser.nextToken() == null ? cell : null);
        } catch (IOException notJson) {
            return Optional.empty();
        }
    }

    private static Cell next(JsonParser parser) throws IOException {
        return switch (parser.nextToken()) {
            case START_OBJECT, START_ARRAY -> new Cell(nested(parser), Type.NESTED);
            case VALUE_NULL -> Cell.EMPTY;
            case VALUE_TRUE, VALUE_FALSE -> new Cell(parser.getText(), Type.BOOLEAN);
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new Cell(parser.getText(), Type.NUMBER);
            default -> Cell.of(parser.getText());
        };
    }

    /** The object or array that begins at the present token, on one line. */
    static String nested(JsonParser parser) throws IOException {
        var text = new StringWriter();
        try (var out = JSON.createGenerator(text)) {
            int depth = 0;
            do {
                var token = parser.currentToken();
                if (token.isNumeric()) {
                    out.writeNumber(parser.getText());
                } else {
                    out.copyCurrentEvent(parser);
                }
                depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            } while (depth > 0 && parser.nextToken() != null);
        }
        return text.toString();
    }
}
