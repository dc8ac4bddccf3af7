package io.claudeflow.swarm.client.yaml;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/**
 * One object from a manifest file.
 *
 * @param file name as given on the command line
 * @param lines line of each field by its path ({@code spec.models[0].type}), from 1
 * @param json the object itself
 * @param hint a possible cause that nobody sees in the file, to be appended to refusals; mostly empty
 */
public record Manifest(String file, Map<String, Integer> lines, ObjectNode json, String hint) {
    public Manifest {
        lines = Map.copyOf(lines);
    }

    public String apiVersion() {
        return json.path("apiVersion").asText();
    }

    public String kind() {
        return json.path("kind").asText();
    }

    public String name() {
        return json.path("metadata").path("name").asText();
    }

    /** The object's own namespace; empty if it has none. */
    public String namespace() {
        return json.path("metadata").path("namespace").asText("");
    }

    /** File and line of a field, or of the nearest parent field in the file. */
    public String place(String field) {
        var path = field;
        while (!path.isEmpty()) {
            var line = lines.get(path);
            if (line != null) {
                return file + ":" + line;
            }
            path = path.substring(0, Math.max(0, Math.max(path.lastIndexOf('.'), path.lastIndexOf('['))));
        }
        return place();
    }

    /** File and line where the object begins. */
    public String place() {
        return file + ":" + lines.getOrDefault("", 1);
    }
}
