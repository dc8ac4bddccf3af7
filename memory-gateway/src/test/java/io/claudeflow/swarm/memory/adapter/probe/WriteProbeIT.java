package io.claudeflow.swarm.memory.adapter.probe;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class WriteProbeIT {
    private final AtomicInteger writes = new AtomicInteger();
    private final AtomicReference<Future<Void>> answer = new AtomicReference<>(Future.failedFuture("NOREPLICAS"));
    private WriteProbe probe;

    @BeforeEach
    void start(Vertx vertx) {
        probe = new WriteProbe(vertx, () -> {
            writes.incrementAndGet();
            return answer.get();
        }, TimeoutScale.UNCHANGED);
    }

    @Test
    void succeedsOnlyWhileWritesAreAcknowledgedInTime() {
        probe.start().await();
        await("writes after a refusal").until(() -> writes.get() > 2);
        assertFalse(probe.succeeds());

        answer.set(Future.succeededFuture());
        await("an acknowledged write").until(probe::succeeds);

        var hanging = Promise.<Void>promise();
        answer.set(hanging.future());
        await("a store that hangs").until(() -> !probe.succeeds());
    }
}
