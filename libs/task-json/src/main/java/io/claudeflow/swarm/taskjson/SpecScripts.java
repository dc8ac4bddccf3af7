package io.claudeflow.swarm.taskjson;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads and writes the {@link TaskScripts} in the JSON of a SwarmTask's spec. */
public final class SpecScripts {
    /** They may differ between a task and its corrected copy. */
    private static final List<String> CONTROLS = List.of("suspend", "cancel", "rerun", "budget");

    private SpecScripts() {}

    /** Those that the spec has. */
    public static Map<String, String> of(Object fields) {
        var spec = TaskPlanner.tree(fields);
        var scripts = new TreeMap<String, String>();
        Stream.of(TaskScripts.TASK, TaskScripts.SETUP, TaskScripts.ON_EXIT, TaskScripts.FLEX)
                .forEach(key -> scripts.put(key, spec.path(key).asText("")));
        scripts.put(TaskScripts.CHECK, spec.at("/consensus/check/task").asText(""));
        spec.path("subtasks")
                .forEach(subtask -> scripts.put(TaskScripts.SUBTASK + subtask.path("name").asText(),
                        subtask.path("task").asText("")));
        scripts.values().removeIf(String::isEmpty);
        return scripts;
    }

    /** A copy of the spec with these corrections. */
    public static ObjectNode corrected(Object fields, Map<String, String> corrections) {
        ObjectNode spec = TaskPlanner.tree(fields).deepCopy();
        corrections.forEach((key, script) -> {
            if (key.startsWith(TaskScripts.SUBTASK)) {
                spec.path("subtasks")
                        .valueStream()
                        .filter(subtask -> key.equals(TaskScripts.SUBTASK + subtask.path("name").asText()))
                        .forEach(subtask -> ((ObjectNode) subtask).put("task", script));
            } else if (key.equals(TaskScripts.FLEX) && !script.isEmpty()) {
                spec.put(key, Boolean.parseBoolean(script));
            } else if (!key.equals(TaskScripts.CHECK)) {
                spec.put(key, script.isEmpty() ? null : script).removeNulls();
            } else if (script.isEmpty()) {
                spec.withObjectProperty("consensus").remove("check");
            } else {
                spec.withObject("/consensus/check").put("task", script);
            }
        });
        return spec;
    }

    /** The corrections that turn a spec into its copy. Throws Invalid if the two differ in another field too. */
    public static Map<String, String> corrections(Object original, Object copy) {
        var before = of(original);
        var corrections = new TreeMap<>(of(copy));
        before.keySet().forEach(key -> corrections.putIfAbsent(key, ""));
        before.forEach(corrections::remove);
        var expected = corrected(original, corrections);
        var given = corrected(copy, corrections);
        Stream.concat(expected.propertyStream(), given.propertyStream())
                .map(Map.Entry::getKey)
                .filter(field -> !CONTROLS.contains(field) && !expected.path(field).equals(given.path(field)))
                .findFirst()
                .ifPresent(field -> {
                    throw new SwarmException(ErrorCode.INVALID, "spec." + field
                            + " differs, and a retry can correct only scripts and prompts; undo that change, or submit a new task");
                });
        return corrections;
    }
}
