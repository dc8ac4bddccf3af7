package io.claudeflow.swarm.client.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecountTest {
    /** An export of the hive-mind. */
    private static ObjectNode export() throws IOException {
        try (var in = RecountTest.class.getResourceAsStream("/decisions/ballots.json")) {
            return (ObjectNode) new ObjectMapper().readTree(in);
        }
    }

    @Test
    void anHonestCountIsFoundRight() throws IOException {
        var recount = Recount.of(export());
        assertEquals(List.of("3 ballots, each as it was cast", "for: 2", "against: 1", "The count is right: Approved"),
                recount.lines());
        assertTrue(recount.right());
    }

    @Test
    void aChangedBallotIsFound() throws IOException {
        var export = export();
        ((ObjectNode) export.path("ballots").path(0)).put("choice", "against");
        var recount = Recount.of(export);
        assertFalse(recount.right());
        assertEquals("3 ballots, but one is missing or is not as it was cast", recount.lines().getFirst());
        assertEquals("The count is another one: REJECTED instead of Approved", recount.lines().getLast());
    }
}
