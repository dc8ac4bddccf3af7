package io.claudeflow.swarm.hivemind;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import org.junit.jupiter.api.Test;

class LeaderWarmupTest {
    /** Fails when a contract or the form of a token has changed but the warm-up has not. */
    @Test
    void everythingInItStillGoes() {
        assertDoesNotThrow(LeaderWarmup::run);
    }
}
