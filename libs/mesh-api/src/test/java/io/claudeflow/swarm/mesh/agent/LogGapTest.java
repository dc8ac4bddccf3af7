package io.claudeflow.swarm.mesh.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LogGapTest {
    @Test
    void aGapCountsAsTheLinesThatItReplaces() {
        assertEquals(42, LogGap.count(LogGap.line(42, 100)));
        assertEquals(1, LogGap.count("42 lines left out"));
    }
}
