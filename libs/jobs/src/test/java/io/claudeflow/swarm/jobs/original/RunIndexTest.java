package io.claudeflow.swarm.jobs.original;

import static io.claudeflow.swarm.jobs.original.TaskFilesTest.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.AbstractList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunIndexTest {
    private final RunIndex index = new RunIndex();
    private int reads;

    private List<JsonNode> largeTable() {
        return new AbstractList<>() {
            @Override
            public JsonNode get(int at) {
                reads++;
                return run(at + ".pdf");
            }

            @Override
            public int size() {
                return 10_000;
            }
        };
    }

    @Test
    void aTableThatWasReadAgainIsNotSearchedAgain() {
        var _ = index.find(largeTable(), "1.pdf");
        reads = 0;

        assertEquals(run("9999.pdf"), index.find(largeTable(), "9999.pdf").orElseThrow());
        assertEquals(2, reads);
    }

    @Test
    void anotherTableGivesOnlyItsOwnRuns() {
        var _ = index.find(largeTable(), "0.pdf");
        List<JsonNode> other = List.of(run("a.pdf"), run("0.pdf", "other"));

        assertTrue(index.find(other, "1.pdf").isEmpty());
        assertEquals(other.getLast(), index.find(other, "0.pdf").orElseThrow());
    }
}
