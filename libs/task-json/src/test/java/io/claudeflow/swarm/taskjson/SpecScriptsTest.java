package io.claudeflow.swarm.taskjson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SpecScriptsTest {
    @Test
    void aRetryChangesTheTierAndKeepsTheOtherFieldsOfTheAgent() {
        var before = Map.of("task", "true", "setup", "make", "flex", true);
        var after = Map.of("task", "true", "setup", "make", "flex", false);
        var corrections = SpecScripts.corrections(before, after);
        assertEquals(Map.of("flex", "false"), corrections);

        var spec = TaskPlanner.resolve(before, TaskContext.ofClient(true));
        assertNull(TaskScripts.problem(spec, corrections));
        assertNotNull(TaskScripts.problem(spec, Map.of("flex", "yes")));
        assertEquals(TaskPlanner.resolve(after, TaskContext.ofClient(true)), TaskScripts.corrected(spec, corrections));
        assertEquals(TaskPlanner.tree(after), SpecScripts.corrected(before, corrections));
    }
}
