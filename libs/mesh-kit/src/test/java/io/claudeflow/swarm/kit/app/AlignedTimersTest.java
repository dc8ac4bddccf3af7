package io.claudeflow.swarm.kit.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AlignedTimersTest {
    private static final long PERIOD = TimeUnit.DAYS.toMillis(10_000);

    @Test
    void whoeverAsksHearsOfTheSameMoment() {
        long first = now() + AlignedTimers.next(PERIOD);
        long second = now() + AlignedTimers.next(PERIOD);
        assertEquals(first, second, 1_000);
        assertTrue(AlignedTimers.next(1) == 1);
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
