package io.claudeflow.swarm.operator.shared.retry;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SyncLoopTest {
    @Test
    void aRoundThatThrowsIsRepeated() {
        var rounds = new AtomicInteger();
        var loop = new SyncLoop() {
            @Override
            protected Duration round() {
                if (rounds.incrementAndGet() == 1) {
                    throw new IllegalStateException("the first round fails");
                }
                return Duration.ofHours(1);
            }
        };
        try (loop) {
            loop.wake();
            loop.start(Thread.ofVirtual().factory());
            await().until(() -> rounds.get() == 2);
        }
        assertFalse(loop.running());
    }
}
