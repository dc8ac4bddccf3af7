package io.claudeflow.swarm.operator.shared.retry;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RetryDelayTest {
    private final AtomicLong nanos = new AtomicLong();
    private final RetryDelay pauses = new RetryDelay(nanos::get);

    @Test
    void anHourInVainCostsFewTries() {
        int tries = 0;
        while (nanos.get() < Duration.ofHours(1).toNanos()) {
            tries++;
            nanos.addAndGet(pauses.next("a").toNanos());
        }
        assertTrue(tries < 3_600 / 15 + 20, () -> "too many tries");
    }

    @Test
    void noPauseIsLongerThanTheLongest() {
        pauses.next("a");
        nanos.set(Duration.ofDays(1).toNanos());
        assertTrue(pauses.next("a").compareTo(RetryDelay.MAX_DELAY) <= 0);
    }

    @Test
    void afterASuccessTheyBeginAnew() {
        pauses.next("a");
        nanos.set(Duration.ofMinutes(1).toNanos());
        assertTrue(pauses.next("a").compareTo(RetryDelay.MIN_DELAY) > 0);
        assertTrue(pauses.next("b").compareTo(RetryDelay.MIN_DELAY) <= 0, "each resource has its own");
        pauses.end("a");
        assertTrue(pauses.next("a").compareTo(RetryDelay.MIN_DELAY) <= 0);
    }
}
