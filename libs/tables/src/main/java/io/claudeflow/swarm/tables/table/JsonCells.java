package io.claudeflow.swarm.tables.table;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.claudeflow.swarm.documents.sheet.CellValue;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns JSON into the cells of a row. Numbers keep their digits. */
public final class JsonCells {
    static final JsonFactory JSON = new JsonFactory();

    private JsonCells() {}

    /**
     * @param text as a table shows it: a string has no quotation marks, and null is empty
     * @param value what a workbook gets; null: that follows from the text and the type
     * @param sources those of its values that were looked up. An object or an array can have several
     */
    public record Cell(String text, Type type, @Nullable CellValue value, List<ValueSource> sources) {
        public static final Cell EMPTY = new Cell("", Type.NULL);

        public Cell(String text, Type type) {
            this(text, type, null, List.of());
        }

        public static Cell of(String text) {
            return new Cell(text, Type.STRING);
        }

        Cell withValue(CellValue typed) {
            return new Cell(text, type, typed, sources);
        }

        /** Returns the cell unchanged unless its text is a day that Excel has. */
        public Cell asDate() {
            return text.contains("T")
                    ? this
                    : CellValue.Numeric.ofDate(text, "yyyy-mm-dd").map(this::withValue).orElse(this);
        }

        public Cell withSources(List<ValueSource> lookedUp) {
            return new Cell(text, type, value, lookedUp);
        }

        public boolean isToCheck() {
            return !sources.stream().allMatch(ValueSource::found);
        }
    }

    public enum Type {
        STRING,
        NUMBER,
        BOOLEAN,
        NULL,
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

    /** The elements of an array. Empty if the text is anything else than one array. */
    public static List<Cell> elements(String text) {
        var cells = new ArrayList<Cell>();
        try (var parser = JSON.createParser(text)) {
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                return List.of();
            }
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                cells.add(current(parser));
            }
            return parser.nextToken() == null ? List.copyOf(cells) : List.of();
        } catch (IOException notJson) {
            return List.of();
        }
    }

    private static Cell next(JsonParser parser) throws IOException {
        parser.nextToken();
        return current(parser);
    }

    private static Cell current(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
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
