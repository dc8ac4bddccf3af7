package io.claudeflow.swarm.kit.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class StartupStepsTest {
    private static final Duration LONG = Duration.ofSeconds(60);

    private Vertx vertx;
    private final List<String> calls = new CopyOnWriteArrayList<>();

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
    }

    @Test
    void stepsStartInOrderAndStopInReverse() throws Exception {
        var steps = add(add(new StartupSteps(vertx, "test"), "a"), "b");

        steps.start().await();
        steps.stop(LONG).await();
        steps.stop(LONG).await();

        assertEquals(List.of("+a", "+b", "-b", "-a"), calls);
        assertThrows(IllegalStateException.class, () -> steps.start().await());
    }

    @Test
    void aConsumerEndsItsRegistration() {
        var steps = new StartupSteps(vertx, "test").consumer("bus", () -> Future.succeededFuture(() -> called("-bus")));
        steps.start().await();
        assertEquals(List.of(), calls);
        steps.stop(LONG).await();
        assertEquals(List.of("-bus"), calls);
    }

    @Test
    void aConsumerThatIsStillRegisteringDoesNotHoldUpTheStop() {
        var steps = new StartupSteps(vertx, "test").consumer("bus", () -> Promise.<Bus.Registration>promise().future());
        var _ = steps.start();
        assertTrue(steps.stop(Duration.ZERO).succeeded());
        assertTrue(steps.released(LONG).succeeded());
    }

    @Test
    void aStepThatFailsStopsThoseBeforeIt() {
        var steps = add(new StartupSteps(vertx, "test"), "a")
                .step("b", () -> Future.failedFuture("no disk"), _ -> called("-b"));

        var failed = assertThrows(StartupSteps.StepFailed.class, () -> steps.start().await());

        assertEquals("test: step 'b' failed: no disk", failed.getMessage());
        assertEquals(List.of("+a", "-a"), calls);
        assertFalse(steps.health().live());
    }

    @Test
    void aServiceCanStayReadyFromItsFirstReadinessUntilItStops() {
        var backend = new AtomicBoolean();
        var steps = new StartupSteps(vertx, "test").staysReady()
                .step("store", Future::succeededFuture, _ -> Future.succeededFuture(), backend::get);
        steps.start().await();
        assertFalse(steps.health().ready());
        backend.set(true);
        assertTrue(steps.health().ready());

        backend.set(false);
        assertEquals(new Health(true, true, Map.of("store", "not ready")), steps.health());
        steps.stop(LONG).await();
        assertFalse(steps.health().ready());
    }

    @Test
    void aStepThatThrowsHasFailed() {
        var steps = new StartupSteps(vertx, "test").step("a", () -> {
            throw new IllegalStateException("no port");
        }, _ -> called("-a"));

        assertThrows(StartupSteps.StepFailed.class, () -> steps.start().await());
        assertEquals(List.of(), calls);
    }

    @Test
    void oneDeadlineHoldsForAllAndASlowStepDoesNotKeepTheOthers() throws Exception {
        var steps = add(new StartupSteps(vertx, "test"), "a").step("slow", Future::succeededFuture, left -> {
            assertTrue(left.compareTo(Duration.ofMillis(200)) <= 0, left.toString());
            calls.add("-slow");
            return Future.future(_ -> {});
        }).step("broken", Future::succeededFuture, _ -> {
            throw new IllegalStateException("cannot stop");
        });
        steps.start().await();

        long begin = System.nanoTime();
        steps.stop(Duration.ofMillis(200)).await();

        assertTrue(System.nanoTime() - begin < LONG.toNanos());
        assertEquals(List.of("+a", "-slow", "-a"), calls);
    }

    @Test
    void aDeadlineOfZeroWaitsForNothing() throws Exception {
        var steps = add(new StartupSteps(vertx, "test"), "a")
                .step("b", Future::succeededFuture, _ -> Future.future(_ -> {}));
        steps.start().await();

        assertTrue(steps.stop(Duration.ZERO).succeeded());
        assertEquals(List.of("+a", "-a"), calls);
    }

    @Test
    void aStopDuringTheStartWaitsForTheStepThatIsStarting() throws Exception {
        Promise<Void> starting = Promise.promise();
        var steps = add(add(new StartupSteps(vertx, "test"), "a").step("b", starting::future, _ -> called("-b")), "c");
        var start = steps.start();

        var stop = steps.stop(LONG);
        assertFalse(stop.isComplete());
        starting.complete();
        stop.await();

        assertTrue(start.failed());
        assertEquals(List.of("+a", "-b", "-a"), calls);
        assertEquals("stopped", steps.health().parts().get("a"));
    }

    @Test
    void aStopDuringTheStartDoesNotWaitForEver() throws Exception {
        var steps = add(new StartupSteps(vertx, "test"), "a").step("b", () -> Future.future(_ -> {}),
                _ -> called("-b"));
        assertFalse(steps.start().isComplete());

        steps.stop(Duration.ofMillis(100)).await();

        assertEquals(List.of("+a", "-b", "-a"), calls);
    }

    @Test
    void healthFollowsTheSteps() throws Exception {
        var serves = new AtomicBoolean();
        Promise<Void> starting = Promise.promise();
        var steps = new StartupSteps(vertx, "test")
                .step("ledger", Future::succeededFuture, _ -> called("-ledger"), serves::get)
                .step("gateway", starting::future, _ -> called("-gateway"));
        var start = steps.start();
        assertEquals(new Health(true, false, Map.of("ledger", "not ready", "gateway", "starting")), steps.health());

        starting.complete();
        start.await();
        assertFalse(steps.health().ready());
        serves.set(true);
        assertEquals(new Health(true, true, Map.of("ledger", "started", "gateway", "started")), steps.health());
    }

    private StartupSteps add(StartupSteps steps, String name) {
        return steps.step(name, () -> called("+" + name), _ -> called("-" + name));
    }

    private Future<Void> called(String what) {
        calls.add(what);
        return Future.succeededFuture();
    }
}
