package io.claudeflow.swarm.operator.shared.adapter.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator decides from an outline whether a job has a table that it must keep. */
class OutlinedSubtasksTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOutlineTellsWhetherItsTaskHasSubtasks(boolean hasSubtasks) {
        var task = KubernetesClients.JSON.unmarshal(
                """
                        {"metadata": {"name": "job"}, "spec": {"task": "echo"}, "status": {"phase": "Completed", "subtasks": [%s]}}"""
                        .formatted(hasSubtasks ? "{\"name\": \"each\"}" : ""),
                SwarmTask.class);

        var outline = TaskOutlines.reduce(TaskOutlines.reduce(task));

        assertEquals(List.of(), outline.getStatus().subtasks());
        assertEquals(hasSubtasks, TaskOutlines.hasSubtaskStatus(outline));
    }
}
