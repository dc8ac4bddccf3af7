package io.claudeflow.swarm.taskjson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScriptInputValidatorTest {
    private static TaskSpec spec(Map<String, String> parameters, Map<String, String> environment) {
        return TaskSpec.builder().script("env").parameters(parameters).environment(environment).build();
    }

    @Test
    void namesThatBecomeOneVariableAreBothNamed() {
        assertEquals(
                "parameters: 'in-file' and 'in_file' are both $SWARM_PARAM_IN_FILE in the script; call one of them otherwise",
                ScriptInputValidator.problem(spec(Map.of("in-file", "a", "in_file", "b"), Map.of())));
        assertEquals("environment: 'SWARM_PARAM_A' is the parameter 'a' in the script; call one of them otherwise",
                ScriptInputValidator.problem(spec(Map.of("a", "1"), Map.of("SWARM_PARAM_A", "2"))));
        assertNull(ScriptInputValidator.problem(spec(Map.of("a", "1", "b", "2"), Map.of("a", "3"))));
    }

    @Test
    void aScriptInAnotherEncodingIsNamed() {
        assertTrue(String.valueOf(ScriptInputValidator.problem(TaskSpec.shell("e\0c\0h\0o\0"))).contains("UTF-16"));
    }
}
