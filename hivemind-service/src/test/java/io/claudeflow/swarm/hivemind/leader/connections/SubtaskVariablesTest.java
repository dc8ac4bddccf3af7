package io.claudeflow.swarm.hivemind.leader.connections;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.leader.TestLeader;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.Ending;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.Said;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubtaskVariablesTest extends TestLeader {
    private static final int ITEMS = 50;

    /** A graph with fifty items, each with a result of 60,000 characters. */
    private Task much() {
        var subtask = Fixtures.subtask("p", "x", List.of(), null, null, Collections.nCopies(ITEMS, "i"), 0, false);
        apply(Samples.submit("t", TaskOrigin.KUBERNETES,
                TaskSpec.shell("sum up").with(new Workflow(List.of(subtask), true))));
        for (int i = 0; i < ITEMS; i++) {
            var key = new StepKey("t", "sub/p/" + i, 1);
            apply(new LedgerCommand.Assign(key, Samples.assignment("a")));
            apply(Fixtures.stepFinished(key, "a", Ending.SUCCEEDED, 0, "x".repeat(60_000), false, 1, "", ""));
        }
        return ledger.image().tasks().getFirst();
    }

    @Test
    void whatIsTooMuchForOneMessageComesInPages() {
        var task = much();
        var assign = Assign.newBuilder();
        new SubtaskVariables().addTo(assign, task, "");
        var input = assign.getInputs(0);
        assertEquals("SWARM_RESULT_P of p: 0 results", input.getVariable() + " of " + input.getFile() + ": "
                + input.getSaidCount() + " results");
        assertTrue(input.getLeftOut() > ITEMS * 60_000);
        var read = new ArrayList<Said>();
        for (var page = SubtaskVariables.page(task, "", "p", 0); !page.isEmpty(); page = SubtaskVariables.page(task, "",
                "p",
                read.size())) {
            assertTrue(page.size() < 20);
            read.addAll(page);
        }
        assertEquals(ITEMS, read.size());
    }
}
