package io.claudeflow.swarm.client.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.agent.StepLabel;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TaskLinesTest {
    private final TaskLines lines = new TaskLines("word-count", null);

    @Test
    void theTasksOwnLinesAreFound() {
        assertEquals(Optional.of(new TaskLines.Line(1, "", "README.md has 5 words")), lines
                .of("2026-11-24T15:00:00.000Z INFO  i.c.s.agent.task [word-count#1] README.md has 5 words"));
        assertEquals(Optional.of(new TaskLines.Line(12, "", "")), lines.of("[word-count#12] "));
        assertEquals(Optional.of(new TaskLines.Line(2, "", "[word-count#1] x")),
                lines.of("t [word-count#2] [word-count#1] x"));
    }

    @Test
    void aLineKnowsWhenItCameHoweverTheNodeWritesItsTime() {
        var log = "2026-11-24T15:00:00.000Z INFO  i.c.s.agent.task [word-count#1] x";
        var first = lines.timed("a", "2026-11-24T15:00:00.000000002Z " + log).orElseThrow();
        var second = lines.timed("b", "2026-11-24T17:00:00.000000003+02:00 " + log).orElseThrow();
        assertEquals(new TaskLines.Line(1, "", "x"), first.line());
        assertTrue(first.at().isBefore(second.at()));
    }

    @Test
    void othersAreNot() {
        assertTrue(lines.of("t [word-count-2#1] x").isEmpty());
        assertTrue(lines.of("t [other#1] [word-count#1] x").isEmpty());
        assertTrue(lines.of("connected to the hivemind").isEmpty());
    }

    @Test
    void anItemIsFoundByItsNameItsSubtaskOrBothWhateverItContains() {
        var item = "a [b] 100%+\nü/c";
        var logged = "2026 INFO logger " + StepLabel.write("count/" + item) + "[word-count#1] step=other [x#1] text";
        for (var wanted : List.of(item, "count", "count/" + item)) {
            assertEquals(Optional.of(new TaskLines.Line(1, "count/" + item, "step=other [x#1] text")),
                    new TaskLines("word-count", wanted).of(logged));
        }
        assertEquals(Optional.empty(), new TaskLines("word-count", "c").of(logged));
    }
}
