package io.claudeflow.swarm.compat;

import com.fasterxml.jackson.databind.JsonNode;

/** Reads a CustomResourceDefinition: its names, and the schema, subresources and columns of each served version. */
final class Definitions {
    private Definitions() {}

    static void read(JsonNode definition, Surface surface) {
        var spec = definition.path("spec");
        var names = spec.path("names");
        for (var version : spec.path("versions")) {
            if (!version.path("served").asBoolean()) {
                continue;
            }
            var name = "crd " + version.path("name").asText() + " " + names.path("kind").asText();
            var kind = surface.element(name)
                    .has("the resource " + names.path("plural").asText() + "." + spec.path("group").asText())
                    .has("the scope " + spec.path("scope").asText());
            names.path("shortNames").forEach(one -> kind.has("the short name " + one.asText()));
            names.path("categories").forEach(one -> kind.has("the category " + one.asText()));
            version.path("subresources").fieldNames().forEachRemaining(one -> kind.has("the subresource " + one));
            version.path("additionalPrinterColumns")
                    .forEach(one -> kind.has("the column " + one.path("name").asText()));
            version.path("selectableFields").forEach(one -> kind.has("the selector " + one.path("jsonPath").asText()));
            new JsonSchemas(definition, surface).read(name, version.path("schema").path("openAPIV3Schema"),
                    JsonSchemas.Direction.INPUT);
        }
    }
}
