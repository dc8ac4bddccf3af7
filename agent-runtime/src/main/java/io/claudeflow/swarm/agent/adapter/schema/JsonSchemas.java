package io.claudeflow.swarm.agent.adapter.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.agent.llm.Schemas;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.Draft;
import io.vertx.json.schema.JsonSchema;
import io.vertx.json.schema.JsonSchemaOptions;
import io.vertx.json.schema.OutputFormat;
import io.vertx.json.schema.Validator;
import java.util.Optional;
import java.util.stream.Collectors;

/** Validates with vertx-json-schema, which fetches no referenced schema from the network. */
public final class JsonSchemas implements Schemas {
    private static final int SHOWN = 5;

    @Override
    public Optional<String> problem(JsonNode schema, JsonNode value) {
        try {
            var draft = schema.path("$schema").asText().contains("draft-07") ? Draft.DRAFT7 : Draft.DRAFT202012;
            var output = Validator
                    .create(JsonSchema.of(new JsonObject(schema.toString())),
                            new JsonSchemaOptions().setDraft(draft)
                                    .setBaseUri("https://swarm.invalid/")
                                    .setOutputFormat(OutputFormat.Basic))
                    .validate(new JsonArray("[" + value + "]").getValue(0));
            return output.getValid()
                    ? Optional.empty()
                    : Optional.of(output.getErrors()
                            .stream()
                            .limit(SHOWN)
                            .map(error -> "at " + error.getInstanceLocation() + ": " + error.getError())
                            .collect(Collectors.joining("; ")));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
        }
    }
}
