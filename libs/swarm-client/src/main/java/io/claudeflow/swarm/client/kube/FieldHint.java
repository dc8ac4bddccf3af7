package io.claudeflow.swarm.client.kube;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.EditDistance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Suggests an existing field for an unknown one, from the kind's CustomResourceDefinition. */
final class FieldHint {
    private static final int MAX_LISTED_FIELDS = 40;
    private static final int CLOSE = 3;

    private FieldHint() {}

    /** A sentence that begins "there is no such field". */
    static String of(KubeApi api, ResourceType type, String field) {
        var allowed = allowed(api, type, field);
        var name = field.substring(field.lastIndexOf('.') + 1);
        var near = nearest(name, allowed);
        if (near.isPresent()) {
            return "there is no such field; did you mean " + near.get() + "?";
        }
        return allowed.isEmpty() || allowed.size() > MAX_LISTED_FIELDS
                ? "there is no such field"
                : "there is no such field; there are " + String.join(", ", allowed);
    }

    /** Fields that are allowed in the same place; empty without a definition. */
    private static List<String> allowed(KubeApi api, ResourceType type, String field) {
        JsonNode definition;
        try {
            definition = api.get(
                    "apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + type.plural() + "." + type.group());
        } catch (SwarmException e) {
            return List.of();
        }
        for (var version : definition.path("spec").path("versions")) {
            if (version.path("name").asText().equals(type.version())) {
                return fields(version.path("schema").path("openAPIV3Schema"), field);
            }
        }
        return List.of();
    }

    static List<String> fields(JsonNode schema, String field) {
        var node = schema;
        var path = field.replaceAll("\\[[^]]*]", ".[]").split("\\.", -1);
        for (int i = 0; i < path.length - 1; i++) {
            if (path[i].isEmpty()) {
                continue;
            }
            node = path[i].equals("[]") ? node.path("items") : node.path("properties").path(path[i]);
        }
        var names = new ArrayList<String>();
        node.path("properties").fieldNames().forEachRemaining(names::add);
        return names;
    }

    static Optional<String> nearest(String name, List<String> allowed) {
        String best = null;
        int distance = CLOSE;
        for (var candidate : allowed) {
            int apart = EditDistance.between(name.toLowerCase(java.util.Locale.ROOT),
                    candidate.toLowerCase(java.util.Locale.ROOT));
            if (apart < distance) {
                distance = apart;
                best = candidate;
            }
        }
        return Optional.ofNullable(best);
    }
}
