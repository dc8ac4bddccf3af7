package io.claudeflow.swarm.agent.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LastActivityTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final AtomicLong now = new AtomicLong();
    private final LastActivity activity = new LastActivity(SECOND, now::get);

    @Test
    void silenceIsCountedFromTheLastSign() {
        now.set(400_000_000);
        assertEquals(Duration.ofMillis(600), activity.left());
        activity.beat();
        assertEquals(SECOND, activity.left());
        now.set(5_000_000_000L);
        assertEquals(Duration.ZERO, activity.left());
    }

    @Test
    void whoWaitsForAnAnswerIsNotSilent() {
        activity.asked();
        now.set(5_000_000_000L);
        assertEquals(SECOND, activity.left());

        activity.answered();
        now.set(5_300_000_000L);

        assertEquals(Duration.ofMillis(700), activity.left());
    }

    @Test
    void withoutALimitSilenceIsAllowed() {
        assertNull(new LastActivity(null, now::get).left());
    }
}
