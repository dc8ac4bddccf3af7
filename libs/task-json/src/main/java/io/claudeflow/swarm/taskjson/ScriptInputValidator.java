package io.claudeflow.swarm.taskjson;

import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.util.HashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds texts and names in a task that cannot be passed to a script. */
final class ScriptInputValidator {
    private ScriptInputValidator() {}

    /** What is wrong, with the field and what to do; null: nothing. */
    static @Nullable String problem(TaskSpec spec) {
        var scripts = Stream.concat(Stream.of(spec.script()), spec.workflow().subtasks().stream().map(Subtask::script));
        if (scripts.anyMatch(script -> script.indexOf('\0') >= 0)) {
            return "task: has characters with the code 0, as text in UTF-16 has when it is read as another one; save the script as UTF-8";
        }
        var names = new HashMap<String, String>();
        for (var name : spec.parameters().keySet()) {
            var variable = AgentVariables.parameter(name);
            var other = names.put(variable, name);
            if (other != null) {
                return "parameters: '" + other + "' and '" + name + "' are both $" + variable
                        + " in the script; call one of them otherwise";
            }
            if (spec.environment().containsKey(variable)) {
                return "environment: '" + variable + "' is the parameter '" + name
                        + "' in the script; call one of them otherwise";
            }
        }
        return null;
    }
}
