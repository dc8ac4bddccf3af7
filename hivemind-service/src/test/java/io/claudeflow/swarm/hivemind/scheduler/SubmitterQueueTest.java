package io.claudeflow.swarm.hivemind.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import org.junit.jupiter.api.Test;

class SubmitterQueueTest {
    private static String turnsOf(String account, String person) {
        return SubmitterQueue.Submitter.nameOf(
                new Task.About("t", TaskOrigin.CLIENT, "ns", "t", account, 1, TaskSpec.shell("true"), "", person));
    }

    @Test
    void turnsGoByTheLabelAndThenByThePerson() {
        assertNotEquals(turnsOf("user", "ada"), turnsOf("user", "bob"));
        assertEquals(turnsOf("user", "ada"), turnsOf("", "ada"));
        assertEquals(turnsOf("swarmtasks/nightly", "ada"), turnsOf("swarmtasks/nightly", "bob"));
        assertNotEquals(turnsOf("user", ""), turnsOf("", ""));
    }
}
