package io.claudeflow.swarm.kit.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;

/** Reads and writes JSON trees without Jackson's mapper, which takes long to create. The caller creates the nodes for numbers. */
public final class JsonTree {
    private static final JsonFactory JSON = new JsonFactory();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonTree() {}

    /** Creates a node for the number at the parser's position. */
    public interface Numbers {
        JsonNode of(JsonParser parser) throws IOException;
    }

    /** Reads the value at the parser's position, and leaves the parser at the value's end. */
    public static JsonNode read(JsonParser parser, Numbers numbers) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                var object = NODES.objectNode();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    var name = parser.currentName();
                    parser.nextToken();
                    object.set(name, read(parser, numbers));
                }
                yield object;
            }
            case START_ARRAY -> {
                var array = NODES.arrayNode();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    array.add(read(parser, numbers));
                }
                yield array;
            }
            case VALUE_STRING -> NODES.textNode(parser.getText());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            case VALUE_NULL -> NODES.nullNode();
            default -> numbers.of(parser);
        };
    }

    /** Returns the same text as the node's {@code toString}, which would create a mapper. */
    public static String text(JsonNode node) {
        var text = new StringWriter();
        try (var generator = JSON.createGenerator(text)) {
            write(node, generator);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    public static void write(JsonNode node, JsonGenerator to) throws IOException {
        switch (node) {
            case ObjectNode object -> {
                to.writeStartObject();
                for (var field : object.properties()) {
                    to.writeFieldName(field.getKey());
                    write(field.getValue(), to);
                }
                to.writeEndObject();
            }
            case ArrayNode array -> {
                to.writeStartArray();
                for (var item : array) {
                    write(item, to);
                }
                to.writeEndArray();
            }
            default -> {
                switch (node.getNodeType()) {
                    case STRING -> to.writeString(node.textValue());
                    case BOOLEAN -> to.writeBoolean(node.booleanValue());
                    case NUMBER -> to.writeNumber(node.asText());
                    default -> to.writeNull();
                }
            }
        }
    }
}
