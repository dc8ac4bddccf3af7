package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** How often a leader looks at the time. */
class IdleLeaderTest extends TestLeader {
    private static final long RESTING = 1_000;

    /** Much time passes, and what a tick writes is committed. */
    private void wait(int ticks) {
        for (int i = 0; i < ticks; i++) {
            time += 10_000;
            leader.tick();
            commit();
        }
    }

    @Test
    void aLeaderRestsUntilSomethingHappens() {
        assertEquals(Coordinator.TICK_MILLIS, pace);
        // The first one finds that an agent is not there.
        wait(2);
        assertEquals(RESTING, pace);
        submit("t1");
        commit();
        assertEquals(Coordinator.TICK_MILLIS, pace);
    }

    @Test
    void aFollowerDoesNotLookAtAll() {
        leader.following(1, 2);
        assertEquals(0, pace);
    }
}
