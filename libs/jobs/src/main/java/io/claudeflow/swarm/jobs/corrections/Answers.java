package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.kit.text.JsonTree;
import io.claudeflow.swarm.tables.table.JsonCells;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.function.BiConsumer;

/** Reads, compares and writes the JSON of answers. Numbers keep their digits. */
public final class Answers {
    private static final int BRIEF_CHARS = 100;
    private static final JsonFactory JSON = new JsonFactory();
    private static final Comparator<JsonNode> SCALARS = Comparator.comparing(Answers::canonical);

    private static final class Digits extends DecimalNode {
        private static final long serialVersionUID = 1;

        private final String text;

        Digits(JsonParser parser) throws IOException {
            super(parser.getDecimalValue());
            text = parser.getText();
        }

        @Override
        public String asText() {
            return text;
        }
    }

    private Answers() {}

    /** Returns a missing node unless the text is one JSON value. */
    public static JsonNode read(String text) {
        try (var parser = JSON.createParser(text)) {
            var value = parser.nextToken() == null ? MissingNode.getInstance() : JsonTree.read(parser, Digits::new);
            return parser.nextToken() == null ? value : MissingNode.getInstance();
        } catch (IOException | NumberFormatException notJson) {
            return MissingNode.getInstance();
        }
    }

    public static String text(JsonNode value) {
        return new String(Json.bytes(value), StandardCharsets.UTF_8);
    }

    /** Returns the beginning of a value's JSON, for a message. */
    public static String brief(JsonNode value) {
        var text = text(value);
        return text.codePointCount(0, text.length()) <= BRIEF_CHARS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, BRIEF_CHARS)) + "…";
    }

    public static JsonNode of(JsonCells.Cell cell) {
        var value = switch (cell.type()) {
            case STRING -> TextNode.valueOf(cell.text());
            case NULL -> NullNode.getInstance();
            case NUMBER, BOOLEAN, NESTED -> read(cell.text());
        };
        return value.isMissingNode() ? TextNode.valueOf(cell.text()) : value;
    }

    /** 1.50 is the same as 1.5, and a missing value is the same as null. */
    public static boolean same(JsonNode one, JsonNode other) {
        return one.isContainerNode() || other.isContainerNode()
                ? one.getNodeType() == other.getNodeType() && one.equals(SCALARS, other)
                : canonical(one).equals(canonical(other));
    }

    /** Returns a text that is equal for two values exactly if they are the {@link #same}. */
    public static String canonical(JsonNode value) {
        return switch (value.getNodeType()) {
            case NUMBER -> value.decimalValue().stripTrailingZeros().toString();
            case STRING -> "\"" + value.textValue();
            case BOOLEAN -> value.asText();
            case NULL, MISSING -> "null";
            default -> text(value);
        };
    }

    static String child(String pointer, String field) {
        return pointer + JsonPointer.empty().appendProperty(field);
    }

    /** Returns the index at which the step of a pointer ends that begins at the index {@code from}. */
    static int endOfStep(String pointer, int from) {
        int slash = pointer.indexOf('/', from + 1);
        return slash < 0 ? pointer.length() : slash;
    }

    static boolean isWithin(String pointer, String outer) {
        return pointer.startsWith(outer)
                && (pointer.length() == outer.length() || pointer.charAt(outer.length()) == '/');
    }

    /** Visits each value that is neither an object nor an array. */
    public static void leaves(JsonNode value, String pointer, BiConsumer<String, JsonNode> visitor) {
        if (value.isObject()) {
            value.forEachEntry((field, inner) -> leaves(inner, child(pointer, field), visitor));
        } else if (value.isArray()) {
            for (int at = 0; at < value.size(); at++) {
                leaves(value.get(at), pointer + "/" + at, visitor);
            }
        } else if (!value.isMissingNode()) {
            visitor.accept(pointer, value);
        }
    }

    static JsonNode withoutLists(JsonNode value) {
        if (!value.isObject()) {
            return value.isArray() ? NullNode.getInstance() : value;
        }
        var copy = JsonNodeFactory.instance.objectNode();
        value.forEachEntry((field, inner) -> {
            if (!inner.isArray()) {
                copy.set(field, withoutLists(inner));
            }
        });
        return copy;
    }
}
