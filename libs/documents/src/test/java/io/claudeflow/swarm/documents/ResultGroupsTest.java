package io.claudeflow.swarm.documents;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ResultGroupsTest {
    private final ResultGroups groups = new ResultGroups(3, Duration.ofHours(1));

    @Test
    void aLoneResultLeavesAtOnce() {
        groups.enqueued();
        groups.dequeued();
        assertTrue(groups.add().isDone());
    }

    @Test
    void aFullGroupLeavesAndTheNextOneBegins() {
        groups.enqueued();
        for (int group = 0; group < 2; group++) {
            var first = groups.add();
            assertFalse(groups.add().isDone() || first.isDone());
            assertTrue(groups.add().isDone() && first.isDone());
        }
    }

    @Test
    void aGroupLeavesOnceNoFileWaits() {
        groups.enqueued();
        groups.enqueued();
        var result = groups.add();
        groups.dequeued();
        assertFalse(result.isDone());
        groups.dequeued();
        assertTrue(result.isDone());
    }

    @Test
    void slowFilesDoNotHoldAResult() throws Exception {
        var impatient = new ResultGroups(3, Duration.ofMillis(1));
        impatient.enqueued();
        impatient.add().get();
    }
}
