package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.Draft;
import io.vertx.json.schema.JsonSchema;
import io.vertx.json.schema.JsonSchemaOptions;
import io.vertx.json.schema.OutputFormat;
import io.vertx.json.schema.Validator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Locale;

/** Checks answers against the service's OpenAPI description, which has to name each of their fields. */
final class OpenApi {
    private static final JsonNode DOCUMENT = document();

    private OpenApi() {}

    /** Reads the description, and forbids additional properties wherever it lists some. */
    private static JsonNode document() {
        try (var in = OpenApi.class.getResourceAsStream("adapter/http/openapi.yaml")) {
            var document = new YAMLMapper().readTree(in);
            document.at("/components/schemas")
                    .forEach(schema -> ((ObjectNode) schema).put("additionalProperties", false));
            return document;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Fails unless the operation of a successful answer below /v1 is described, and the answer fits its schema. */
    static TestService.Answer checked(String method, URI uri, TestService.Answer answer) {
        if (answer.status() != 200 || !uri.getPath().startsWith("/v1/") || uri.getPath().endsWith(".yaml")) {
            return answer;
        }
        var path = uri.getRawPath()
                .replaceFirst("(?<=/models/)[^/]+", "{name}")
                .replaceFirst("(?<=/versions/)[^/]+", "{version}");
        var described = DOCUMENT.path("paths").path(path).path(method.toLowerCase(Locale.ROOT)).at("/responses/200");
        assertTrue(described.isObject(), method + " " + path + " is not described");
        if (described.at("/content/application~1json/schema").deepCopy() instanceof ObjectNode schema) {
            schema.set("components", DOCUMENT.get("components"));
            var output = Validator.create(JsonSchema.of(new JsonObject(schema.toString())),
                    new JsonSchemaOptions().setDraft(Draft.DRAFT202012)
                            .setBaseUri("https://swarm.invalid/")
                            .setOutputFormat(OutputFormat.Basic))
                    .validate(new JsonObject(answer.text()));
            assertTrue(output.getValid(), () -> path + ": " + output.getErrors());
        }
        return answer;
    }
}
