package io.claudeflow.swarm.compat;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.compat.JsonSchemas.Direction;
import java.util.List;
import java.util.Locale;

/** Reads the operations of an OpenAPI file, with their parameters, bodies and answers. */
final class HttpApis {
    private static final List<String> METHODS = List.of("get", "head", "post", "put", "patch", "delete", "options");

    private final JsonNode document;
    private final Surface surface;
    private final JsonSchemas schemas;

    private HttpApis(JsonNode document, Surface surface) {
        this.document = document;
        this.surface = surface;
        this.schemas = new JsonSchemas(document, surface);
    }

    static void read(String service, JsonNode document, Surface surface) {
        var api = new HttpApis(document, surface);
        for (var path : document.path("paths").properties()) {
            var item = api.schemas.resolved(path.getValue());
            for (var method : METHODS) {
                if (item.has(method)) {
                    var name = "http " + service + " " + method.toUpperCase(Locale.ROOT) + " " + path.getKey();
                    api.parameters(name, item);
                    api.operation(name, item.path(method));
                }
            }
        }
    }

    private void operation(String name, JsonNode operation) {
        var element = surface.element(name);
        var security = operation.has("security") ? operation.path("security") : document.path("security");
        if (!security.isEmpty() && security.valueStream().noneMatch(JsonNode::isEmpty)) {
            element.among("credentials", security.valueStream().map(JsonNode::toString).toList());
        }
        parameters(name, operation);
        var body = schemas.resolved(operation.path("requestBody"));
        if (body.path("required").asBoolean()) {
            element.needs("a body");
        }
        content(name + " body", body, Direction.INPUT);
        for (var response : operation.path("responses").properties()) {
            var answer = schemas.resolved(response.getValue());
            var status = name + " answer " + response.getKey();
            var headers = surface.element(status);
            answer.path("headers").fieldNames().forEachRemaining(header -> headers.has("the header " + header));
            content(status, answer, Direction.OUTPUT);
        }
    }

    private void parameters(String name, JsonNode owner) {
        for (var listed : owner.path("parameters")) {
            var parameter = schemas.resolved(listed);
            var called = parameter.path("in").asText() + " " + parameter.path("name").asText();
            if (parameter.path("required").asBoolean()) {
                surface.element(name).needs("the parameter " + called);
            }
            schemas.read(name + " " + called, parameter.path("schema"), Direction.INPUT);
        }
    }

    private void content(String name, JsonNode message, Direction direction) {
        for (var type : message.path("content").properties()) {
            schemas.read(name + " " + type.getKey() + " $", type.getValue().path("schema"), direction);
        }
    }
}
