package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.Matching;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tasks that their submitter has changed. */
class ChangedTaskTest extends TestLeader {
    private static final TaskSpec TYPO = Samples.SPEC.with(new Matching("codr", List.of(), List.of(), Map.of()));

    @BeforeEach
    void submitted() {
        join("c", "coder");
        var submitted = leader.role()
                .handle(Fixtures.submitTask("t", TaskOrigin.KUBERNETES, "ns", "t", "", 1, TYPO, ""));
        commit();
        assertTrue(submitted.succeeded());
        assertFalse(task().begun());
    }

    private Task task() {
        return ledger.image().tasks().getFirst();
    }

    /** Why the change was refused; empty: it was accepted. */
    private String change(long generation, int priority, TaskSpec spec) {
        var answer = leader.role().handle(new HivemindCommand.UpdateTask("t", generation, false, priority, spec, null));
        commit();
        return answer.succeeded()
                ? ""
                : String.valueOf(assertInstanceOf(SwarmException.class, answer.cause()).getMessage());
    }

    @Test
    void itIsDoneAsItWasCorrectedAndOnceItHasBegunItGoesOn() {
        assertEquals("", change(2, 60, Samples.SPEC));
        assertTrue(task().begun(), "an agent has it");
        assertEquals("", change(3, 70, Samples.SPEC), "nothing but its priority");
        assertTrue(
                change(4, 80, TYPO).startsWith("it had begun before it was changed, and goes on as it was; delete it"));
        assertEquals(80, task().spec().priority(), "that may change at any time");
        assertNull(task().spec().matching().agentType());
    }

    @Test
    void itMayBecomeWide() {
        var subtask = Fixtures.subtask("p", ":", List.of(), null, null, Collections.nCopies(1_024, "i"), 0, false);
        var wide = Samples.SPEC.with(new Workflow(List.of(subtask), true));
        assertEquals("", change(2, 60, wide));
        assertEquals(1_025, task().steps().size());
    }
}
