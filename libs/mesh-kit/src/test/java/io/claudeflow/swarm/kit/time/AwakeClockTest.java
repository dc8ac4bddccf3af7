package io.claudeflow.swarm.kit.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.config.Settings;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(VertxExtension.class)
class AwakeClockTest {
    private final AtomicLong monotonic = new AtomicLong();
    private final AtomicLong wall = new AtomicLong();
    private final AwakeClock clock = new AwakeClock(monotonic::get, wall::get);

    @ParameterizedTest
    @CsvSource({"SIGSTOP, 180", "suspend, 0"})
    void aPauseIsLeftOut(String kind, int monotonicSeconds) {
        run(5);
        assertFalse(clock.wakingUp());

        jump(monotonicSeconds, 180);
        assertEquals(5_000, clock.millis(), kind);
        assertEquals(Duration.ofMinutes(3), clock.slept());

        run(9);
        assertTrue(clock.wakingUp());
        run(1);
        assertFalse(clock.wakingUp());
        assertEquals(15_000, clock.millis());
    }

    @Test
    void aWallClockThatIsSetBackChangesNothing() {
        jump(1, -3_600);

        assertEquals(1_000, clock.millis());
        assertEquals(Duration.ZERO, clock.slept());
    }

    @Test
    void aTimerWaitsForTimeAwake(Vertx vertx) {
        var fired = new CompletableFuture<Long>();
        var _ = new AwakeTimer(vertx, clock, Duration.ofMillis(20), () -> fired.complete(clock.millis()));

        jump(180, 180);
        Awaitility.await().during(Duration.ofMillis(200)).until(() -> !fired.isDone());
        run(1);

        assertEquals(1_000, fired.join());
    }

    @Test
    void aPauseCountsAgainstALeaseUnlessThePodsShareAProcess() {
        assertEquals(LeaseClock.OWN_PROCESS, LeaseClock.from(Settings.of(Map.of())));
        assertEquals(LeaseClock.SHARED_PROCESS, LeaseClock.from(Settings.of(Map.of(LeaseClock.VARIABLE, "true"))));
    }

    private void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            jump(1, 1);
        }
    }

    private void jump(int monotonicSeconds, int wallSeconds) {
        monotonic.addAndGet(Duration.ofSeconds(monotonicSeconds).toNanos());
        wall.addAndGet(Duration.ofSeconds(wallSeconds).toMillis());
        var _ = clock.nanos();
    }
}
