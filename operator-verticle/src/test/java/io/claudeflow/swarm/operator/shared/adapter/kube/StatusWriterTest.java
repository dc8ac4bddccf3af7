package io.claudeflow.swarm.operator.shared.adapter.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.api.v1alpha1.task.TaskStatusBuilder;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.TestSwarm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Writing a status that two operators share. */
class StatusWriterTest {
    private final TestSwarm swarm = new TestSwarm("{topology: mesh}");
    private final ReadAfterWriteCache<SwarmTask> latest = new ReadAfterWriteCache<>();
    private final StatusWriter<SwarmTask, SwarmTaskStatus> clusterOperator = new StatusWriter<>(SwarmTask::new,
            Labels.CLUSTER_OPERATOR, latest);
    private final StatusWriter<SwarmTask, SwarmTaskStatus> meshOperator = new StatusWriter<>(SwarmTask::new,
            Labels.MESH_OPERATOR, latest);
    private final SwarmTask task = swarm.apply(SwarmTask.class, "t", "{task: echo}");

    @AfterEach
    void close() {
        swarm.close();
    }

    private static TaskStatusBuilder status() {
        return SwarmTaskStatus.builder();
    }

    @Test
    void eachOperatorChangesItsOwnPart() {
        assertTrue(clusterOperator.write(task, status().message("no cluster").build(), swarm.context()));
        assertTrue(meshOperator.write(task, status().progress(5).result("r").build(), swarm.context()));
        assertTrue(meshOperator.write(task, status().result("s").build(), swarm.context()));
        var now = swarm.now(task).getStatus();
        assertEquals("no cluster", now.message());
        assertEquals("s", now.result());
        assertNull(now.progress());
    }

    @Test
    void aStatusForOneVersionIsNotWrittenToAnother() {
        swarm.apply(SwarmTask.class, "t", "{task: other}");
        assertFalse(meshOperator.writeOnVersion(task, status().result("r").build(), swarm.context()));
        assertNull(swarm.now(task).getStatus());
        assertTrue(meshOperator.write(task, status().result("r").build(), swarm.context()));
    }

    @Test
    void anAnswerCountsUntilTheWatchHasCaughtUp() {
        assertTrue(meshOperator.write(task, status().result("r").build(), swarm.context()));
        var afterOne = swarm.now(task);
        assertTrue(meshOperator.write(task, status().result("s").build(), swarm.context()));
        var afterBoth = swarm.now(task);
        assertEquals(afterBoth, latest.of(task));
        assertEquals(afterBoth, latest.of(afterOne),
                "the watch delivers the first write after the second one's answer");
        assertTrue(clusterOperator.write(task, status().message("m").build(), swarm.context()));
        assertEquals("m", latest.of(afterBoth).getStatus().message());
    }
}
