package io.claudeflow.swarm.local.api.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import io.claudeflow.swarm.local.api.error.ApiException;
import io.claudeflow.swarm.local.api.json.KubeJson;
import io.claudeflow.swarm.local.api.schema.Schema;
import io.claudeflow.swarm.local.api.schema.Schemas;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;

/**
 * Decodes Kubernetes' protobuf format for built-in kinds: {@code k8s\0}, an envelope with apiVersion and kind, and the message itself.
 * Field numbers come from Kubernetes' .proto files, types from its OpenAPI. Recent versions of kubectl use it for some commands, without a
 * fallback.
 */
final class ProtobufBodies {
    private static final byte[] MAGIC = {'k', '8', 's', 0};
    private static final String INLINED = ">";
    /** Marks pointer fields. For all others, Go writes zero values that JSON omits. */
    private static final String POINTER = "*";

    private final Schemas schemas;

    ProtobufBodies(Schemas schemas) {
        this.schemas = schemas;
    }

    /** Returns the object as JSON. @throws ApiException 400 when it is malformed, 415 for an unknown kind */
    ObjectNode decode(byte[] body) {
        if (body.length < MAGIC.length || !Arrays.equals(body, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
            throw ApiException
                    .badRequest("provided data does not appear to be a protobuf message, expected prefix k8s");
        }
        try {
            return envelope(UnknownFieldSet.parseFrom(Arrays.copyOfRange(body, MAGIC.length, body.length)));
        } catch (IOException e) {
            throw ApiException.badRequest("the protobuf body cannot be read: " + e.getMessage());
        }
    }

    private ObjectNode envelope(UnknownFieldSet envelope) throws IOException {
        var type = UnknownFieldSet.parseFrom(bytes(envelope, 1));
        var apiVersion = bytes(type, 1).toStringUtf8();
        var kind = bytes(type, 2).toStringUtf8();
        var definition = schemas.definitionOf(apiVersion, kind);
        if (definition.isEmpty()) {
            throw ApiException.unsupportedMediaType("protobuf of " + apiVersion + " " + kind
                    + " is not read here: send application/json");
        }
        var out = KubeJson.object().put("apiVersion", apiVersion).put("kind", kind);
        message(definition, schemas.builtIn(definition), bytes(envelope, 2).toByteArray(), out);
        return out;
    }

    private void message(String definition, Schema schema, byte[] bytes, ObjectNode out) throws IOException {
        var numbers = schemas.fieldNumbers(definition);
        var in = CodedInputStream.newInstance(bytes);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            var number = String.valueOf(WireFormat.getTagFieldNumber(tag));
            var entry = numbers == null ? "" : numbers.path(number).asText("");
            if (entry.startsWith(INLINED)) {
                message(entry.substring(1), schema, in.readByteArray(), out);
                continue;
            }
            boolean pointer = entry.endsWith(POINTER);
            var field = pointer ? entry.substring(0, entry.length() - 1) : entry;
            var property = schema.declared(field);
            if (property == null) {
                in.skipField(tag);
            } else {
                field(property, WireFormat.getTagWireType(tag), in, out, field, pointer);
            }
        }
    }

    private void field(Schema property, int wire, CodedInputStream in, ObjectNode out, String name, boolean pointer)
            throws IOException {
        switch (wire) {
            case WireFormat.WIRETYPE_VARINT -> {
                long value = in.readInt64();
                if (property.type().equals("boolean") && (pointer || value != 0)) {
                    out.put(name, value != 0);
                } else if (pointer || value != 0) {
                    out.put(name, value);
                }
            }
            case WireFormat.WIRETYPE_FIXED64 -> out.put(name, in.readDouble());
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> {
                byte[] bytes = in.readByteArray();
                if (property.type().equals("array")) {
                    out.withArray(name).add(value(property.items(), bytes));
                } else if (property.additional() instanceof Schema values) {
                    entry(values, bytes, KubeJson.child(out, name));
                } else {
                    var value = value(property, bytes);
                    boolean unset = value.isNull() || (value.isTextual() && value.textValue().isEmpty());
                    if (pointer || !unset) {
                        out.set(name, value);
                    }
                }
            }
            default -> throw new IOException("wire type " + wire + " of field " + name + " is not expected");
        }
    }

    private void entry(Schema values, byte[] bytes, ObjectNode map) throws IOException {
        var entry = UnknownFieldSet.parseFrom(bytes);
        map.set(bytes(entry, 1).toStringUtf8(),
                entry.hasField(2) ? value(values, bytes(entry, 2).toByteArray()) : TextNode.valueOf(""));
    }

    private JsonNode value(Schema schema, byte[] bytes) throws IOException {
        if (schema.intOrString()) {
            return intOrString(bytes);
        }
        if (schema.quantity()) {
            return TextNode.valueOf(first(bytes));
        }
        var definition = schema.definition();
        if (definition.endsWith(".RawExtension") || definition.endsWith(".FieldsV1") || definition.endsWith(".JSON")) {
            return KubeJson.parse(first(bytes));
        }
        return switch (schema.type()) {
            case "string" -> definition.endsWith("Time")
                    ? time(bytes)
                    : TextNode.valueOf(schema.source().path("format").asText("").equals("byte")
                            ? Base64.getEncoder().encodeToString(bytes)
                            : new String(bytes, StandardCharsets.UTF_8));
            case "array" -> {
                // A named list type (ExtraValue, Verbs), whose items are field 1 of a message.
                var list = KubeJson.array();
                for (var item : UnknownFieldSet.parseFrom(bytes).getField(1).getLengthDelimitedList()) {
                    list.add(value(schema.items(), item.toByteArray()));
                }
                yield list;
            }
            default -> {
                var out = KubeJson.object();
                message(definition, schema, bytes, out);
                yield out;
            }
        };
    }

    /** The string in field 1 of a message. */
    private static String first(byte[] bytes) throws IOException {
        return bytes(UnknownFieldSet.parseFrom(bytes), 1).toStringUtf8();
    }

    private static JsonNode time(byte[] bytes) throws IOException {
        var time = UnknownFieldSet.parseFrom(bytes);
        return bytes.length == 0
                ? KubeJson.MAPPER.nullNode()
                : TextNode.valueOf(Instant.ofEpochSecond(number(time, 1), number(time, 2)).toString());
    }

    /** Field 1 says whether the value is the number in field 2, or the string in field 3. */
    private static JsonNode intOrString(byte[] bytes) throws IOException {
        var value = UnknownFieldSet.parseFrom(bytes);
        return number(value, 1) == 0
                ? KubeJson.MAPPER.getNodeFactory().numberNode(number(value, 2))
                : TextNode.valueOf(bytes(value, 3).toStringUtf8());
    }

    private static long number(UnknownFieldSet message, int field) {
        var values = message.getField(field).getVarintList();
        return values.isEmpty() ? 0 : values.getLast();
    }

    private static ByteString bytes(UnknownFieldSet message, int field) {
        var values = message.getField(field).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }
}
