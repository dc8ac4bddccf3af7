package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;

/** A leader that may have been replaced without knowing it. */
class LeaderUncertaintyTest extends TestLeader {
    @Test
    void answersNobodyUntilItIsCertain() {
        certain = false;
        assertNull(leader.role().services());
        assertEquals(-1, leader.role().leader());
        certain = true;
        assertNotNull(leader.role().services());
        assertEquals(0, leader.role().leader());
    }
}
