package io.claudeflow.swarm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Compares docs/reference/fields.md with the definitions of the four kinds. Run with {@code -Dswarm.docs=write} to write the page. */
class FieldReferenceTest {
    private static final Path PAGE = Path.of("../docs/reference/fields.md");

    private final StringBuilder page = new StringBuilder(
            """
                    # Fields of the four kinds

                    This page is generated from the [definitions](../../k8s/crds). `kubectl explain swarmtask.spec.retries` shows the same texts.
                    `[]` marks the elements of a list, and `*` the values of a map. Types of Kubernetes, such as tolerations, are not expanded.
                    """);
    /** The first field of the kind that has these subfields. */
    private final Map<JsonNode, String> described = new HashMap<>();

    @Test
    void thePageHasEveryField() throws IOException {
        for (var plural : List.of("swarmclusters", "swarmagents", "swarmtasks", "swarmmemories")) {
            JsonNode definition = new ObjectMapper()
                    .valueToTree(new Yaml().load(Files.readString(Path.of("../k8s/crds", plural + ".yaml"))));
            var schema = definition.at("/spec/versions/0/schema/openAPIV3Schema");
            page.append("\n## %s\n\n%s\n\n| field | type | meaning |\n|---|---|---|\n".formatted(
                    definition.at("/spec/names/kind").asText(), cell(schema.path("description").asText())));
            described.clear();
            List.of("spec", "status").forEach(part -> subfields(part, schema.path("properties").path(part)));
        }
        if ("write".equals(System.getProperty("swarm.docs"))) {
            Files.writeString(PAGE, page);
        }
        assertEquals(page.toString(), Files.readString(PAGE),
                "write it anew with: mvn -Dtest=FieldReferenceTest -Dswarm.docs=write test");
    }

    private void subfields(String path, JsonNode object) {
        object.path("properties")
                .forEachEntry((name, field) -> row(path + "." + name, field,
                        object.path("required").valueStream().anyMatch(required -> required.asText().equals(name))));
    }

    private void row(String path, JsonNode field, boolean required) {
        var element = field.has("items")
                ? field.path("items")
                : field.has("additionalProperties") ? field.path("additionalProperties") : field;
        var own = element.path("properties").valueStream().anyMatch(subfield -> subfield.has("description"));
        var same = own ? described.putIfAbsent(element.path("properties"), path) : null;
        page.append("| `%s` | %s | %s |\n".formatted(path, cell(type(field) + (required ? ", required" : "")),
                cell(field.path("description").asText()
                        + (same == null ? "" : " It has the fields of `" + same + "`."))));
        if (own && same == null) {
            subfields(path + (field.has("items") ? "[]" : field.has("additionalProperties") ? ".*" : ""), element);
        }
    }

    private static String type(JsonNode field) {
        if (field.has("enum")) {
            return field.path("enum")
                    .valueStream()
                    .map(value -> "`" + value.asText() + "`")
                    .collect(Collectors.joining(", "));
        }
        if (field.has("items")) {
            return "list of " + type(field.path("items"));
        }
        if (field.has("additionalProperties")) {
            return "map of " + type(field.path("additionalProperties"));
        }
        return field.path("type").asText(field.has("x-kubernetes-int-or-string") ? "integer or string" : "any");
    }

    private static String cell(String text) {
        return text.replaceAll("\\s+", " ").replace("|", "\\|").replace("<", "&lt;").strip();
    }
}
