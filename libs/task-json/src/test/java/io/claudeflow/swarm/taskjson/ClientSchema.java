package io.claudeflow.swarm.taskjson;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Derives the JSON schema of a client's task from the SwarmTask's CRD. */
final class ClientSchema {

    static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER, YAMLGenerator.Feature.SPLIT_LINES)
            .build();
    private static final String RESOURCES = "src/test/resources/io/claudeflow/swarm/taskjson/";

    private ClientSchema() {}

    static ObjectNode crd() {
        return read("../../k8s/crds/swarmtasks.yaml")
                .withObject("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
    }

    static ObjectNode resource(String name) {
        return read(RESOURCES + name);
    }

    private static ObjectNode read(String file) {
        try {
            return (ObjectNode) YAML.readTree(Path.of(file).toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static ObjectNode generate() {
        var schema = crd();
        merge(schema, resource("client-schema.patch.yaml"));
        walk("", schema, ClientSchema::convert);
        return schema;
    }

    /** The paths of all parts of the schema, such as {@code ROOT.subtasks[].name}. */
    static Set<String> paths(String root) {
        var paths = new TreeSet<String>();
        walk(root, generate(), (path, _) -> paths.add(path));
        return paths;
    }

    private static void merge(ObjectNode target, JsonNode patch) {
        patch.forEachEntry((name, value) -> {
            if (value.isNull()) {
                target.remove(name);
            } else if (value.isObject()) {
                merge(target.withObjectProperty(name), value);
            } else {
                target.set(name, value);
            }
        });
    }

    /** From Kubernetes' dialect to JSON Schema. */
    private static void convert(String path, ObjectNode schema) {
        schema.properties().removeIf(keyword -> keyword.getKey().startsWith("x-kubernetes-"));
        if (schema.get("properties") instanceof ObjectNode properties) {
            properties.properties()
                    .removeIf(
                            field -> TaskSource.SWARMTASK_ONLY.containsKey((path + "." + field.getKey()).substring(1)));
            schema.put("additionalProperties", false);
        }
        if (schema.has("enum")) {
            schema.remove("type");
        }
        Stream.of("minimum", "maximum")
                .filter(bound -> schema.path(bound).canConvertToExactIntegral())
                .forEach(bound -> schema.put(bound, schema.path(bound).longValue()));
    }

    /** Visits a schema, and then those of its fields, items and values. */
    static void walk(String path, JsonNode schema, BiConsumer<String, ObjectNode> visitor) {
        if (schema instanceof ObjectNode part) {
            visitor.accept(path, part);
            part.path("properties").forEachEntry((name, field) -> walk(path + "." + name, field, visitor));
            walk(path + "[]", part.path("items"), visitor);
            walk(path + "{}", part.path("additionalProperties"), visitor);
        }
    }
}
