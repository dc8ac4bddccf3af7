package io.claudeflow.swarm.local.api.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.local.api.error.ApiException;
import io.claudeflow.swarm.local.api.json.KubeJson;
import io.claudeflow.swarm.local.api.resource.Surface;
import io.claudeflow.swarm.local.api.schema.Schemas;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Parses request bodies: JSON, and the protobuf that kubectl sends for built-in kinds. */
final class Bodies {
    private static final String YAML = "application/yaml";

    private final ProtobufBodies protobuf;

    Bodies(Schemas schemas) {
        this.protobuf = new ProtobufBodies(schemas);
    }

    /** Parses an object. @throws ApiException 400, 415, or 501 for YAML */
    ObjectNode object(byte[] body, String contentType) {
        var type = contentType.split(";", 2)[0].strip();
        if (type.equals("application/vnd.kubernetes.protobuf")) {
            return protobuf.decode(body);
        }
        if (!type.isEmpty() && !type.equals("application/json")) {
            throw Surface.beyond(Surface.Part.BODIES, type)
                    .orElseGet(
                            () -> ApiException.unsupportedMediaType("the body of the request was in an unknown format"
                                    + " - accepted media types include: application/json, application/yaml,"
                                    + " application/vnd.kubernetes.protobuf"));
        }
        if (tree(body) instanceof ObjectNode object) {
            return object;
        }
        throw ApiException.badRequest("the body of the request is not an object");
    }

    /** Parses DeleteOptions, which may be missing. */
    ObjectNode optional(byte[] body, String contentType) {
        return body.length == 0 ? KubeJson.object() : object(body, contentType);
    }

    /** Parses a patch, which may be a list. Server-side apply declares its body as YAML, but clients send JSON. */
    JsonNode patch(byte[] body, String contentType) {
        if (contentType.contains("yaml") && !startsAsObject(body)) {
            throw Surface.beyond(Surface.Part.BODIES, YAML).orElseThrow();
        }
        return tree(body);
    }

    private static JsonNode tree(byte[] body) {
        try {
            var tree = KubeJson.MAPPER.readTree(body);
            if (tree == null || tree.isMissingNode()) {
                throw ApiException.badRequest("the body of the request is empty");
            }
            return tree;
        } catch (JsonProcessingException e) {
            throw ApiException.badRequest("the object provided is unrecognized (must be of type application/json): "
                    + e.getOriginalMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean startsAsObject(byte[] body) {
        for (byte b : body) {
            if (!Character.isWhitespace(b)) {
                return b == '{';
            }
        }
        return false;
    }
}
