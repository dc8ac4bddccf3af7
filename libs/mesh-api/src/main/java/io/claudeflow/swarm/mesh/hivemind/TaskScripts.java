package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The scripts and prompts of a task by their keys, which a retry may correct. An empty one is absent. Pure. */
public final class TaskScripts {
    public static final String TASK = "task";
    public static final String CHECK = "check";
    public static final String SETUP = "setup";
    public static final String ON_EXIT = "onExit";
    /** This correction is no script, but the task's field {@code flex}: true, false, or empty to remove it. */
    public static final String FLEX = "flex";
    /** Nor is this one. It says how often the candidates may repair their patches in this retry. */
    public static final String REPAIRS = "repairs";
    /** The field of a task's consensus in which the last retry has left its {@link #REPAIRS}. */
    public static final String RETRY_REPAIRS = "candidates.retryRepairs";
    public static final int MAX_REPAIRS = 10;
    /** It is followed by the name of a subtask. */
    public static final String SUBTASK = "subtasks.";

    private TaskScripts() {}

    /** Those that can be corrected. A task may gain a set-up and an onExit, and a vote a check. */
    public static Map<String, String> of(TaskSpec spec) {
        var fields = agentFields(spec);
        var scripts = new TreeMap<>(Map.of(SETUP, Objects.toString(fields.get(SETUP), ""), FLEX,
                Objects.toString(fields.get(FLEX), ""), ON_EXIT, spec.onExit()));
        if (!spec.script().isEmpty()) {
            scripts.put(TASK, spec.script());
        }
        if (spec.strategy() == Strategy.CONSENSUS || spec.checked()) {
            scripts.put(CHECK, spec.consensus().fields().getOrDefault(TaskSpec.CHECK, ""));
        }
        spec.workflow().subtasks().forEach(subtask -> scripts.put(SUBTASK + subtask.name(), subtask.script()));
        return scripts;
    }

    /** The corrections that differ from what the spec has. */
    public static Map<String, String> changed(TaskSpec spec, Map<String, String> corrections) {
        var changed = new TreeMap<>(corrections);
        of(spec).forEach(changed::remove);
        return changed;
    }

    /** Which correction does not fit the spec; null: all fit. */
    public static @Nullable String problem(TaskSpec spec, Map<String, String> corrections) {
        var known = of(spec).keySet();
        for (var correction : corrections.entrySet()) {
            var key = correction.getKey();
            if (key.equals(REPAIRS)) {
                if (!spec.canRepair()) {
                    return "repairs: only a prompt with inputs and a check can repair its patch";
                }
                if (!correction.getValue().matches("\\d{1,2}")
                        || Integer.parseInt(correction.getValue()) > MAX_REPAIRS) {
                    return "repairs: is '" + correction.getValue() + "', allowed are whole numbers from 0 to "
                            + MAX_REPAIRS;
                }
            } else if (key.equals(FLEX) && !List.of("true", "false", "").contains(correction.getValue())) {
                return "flex: is '" + correction.getValue() + "', allowed are true and false";
            } else if (!known.contains(key)) {
                return "corrections: the task has no " + key + "; a retry can correct " + String.join(", ", known);
            }
            if (correction.getValue().isEmpty() && (key.equals(TASK) || key.startsWith(SUBTASK))) {
                return "corrections: " + key + " is empty";
            }
        }
        return null;
    }

    public static TaskSpec corrected(TaskSpec spec, Map<String, String> corrections) {
        var next = spec.toBuilder()
                .script(corrections.get(TASK))
                .onExit(corrections.getOrDefault(ON_EXIT, spec.onExit()))
                .workflow(new Workflow(spec.workflow()
                        .subtasks()
                        .stream()
                        .map(subtask -> subtask
                                .withScript(corrections.getOrDefault(SUBTASK + subtask.name(), subtask.script())))
                        .toList(), spec.workflow().failFast()));
        var settings = new TreeMap<>(spec.consensus().fields());
        settings.compute(RETRY_REPAIRS, (_, _) -> corrections.get(REPAIRS));
        var check = corrections.get(CHECK);
        if (check != null) {
            settings.compute(TaskSpec.CHECK, (_, _) -> check.isEmpty() ? null : check);
        }
        next.consensus(new DecisionSettings(settings));
        var setup = corrections.get(SETUP);
        var flex = corrections.get(FLEX);
        if (setup != null || flex != null) {
            var fields = agentFields(spec);
            if (setup != null) {
                fields.compute(SETUP, (_, _) -> setup.isEmpty() ? null : setup);
            }
            if (flex != null) {
                fields.compute(FLEX, (_, _) -> flex.isEmpty() ? null : Boolean.valueOf(flex));
            }
            next.agentFields(fields.isEmpty() ? "" : Json.write(fields));
        }
        return next.build();
    }

    /** The agent's fields for a question that the swarm asks about a task. It shares only the task's tier. */
    public static String onlyFlex(TaskSpec spec) {
        return Boolean.TRUE.equals(agentFields(spec).get(FLEX)) ? Json.write(Map.of(FLEX, true)) : "";
    }

    private static Map<Object, Object> agentFields(TaskSpec spec) {
        Map<?, ?> fields = spec.agentFields().isEmpty() ? Map.of() : Json.read(spec.agentFields(), Map.class);
        return new TreeMap<>(fields);
    }
}
