package io.claudeflow.swarm.memory.adapter.redis;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.memory.failover.Leadership;
import io.claudeflow.swarm.memory.port.LeadershipLedger;
import io.claudeflow.swarm.memory.port.StoreConfig;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class PrimaryTest {
    private final AtomicInteger checks = new AtomicInteger();
    /** The number of the check that has led to each reading of the ledger. */
    private final List<Integer> readings = new CopyOnWriteArrayList<>();

    @Test
    void theLedgerIsReadAsSoonAsTheCopiesNoLongerConfirmThePrimary(Vertx vertx) {
        var config = new StoreConfig(MemoryBackend.REDIS, "a:6379,b:6379,c:6379", 1, "", Duration.ofSeconds(5),
                TimeoutScale.UNCHANGED);
        var primary = new Primary(vertx, config, new LeadershipLedger() {
            @Override
            public Future<Edition> read() {
                readings.add(checks.get());
                return Future.succeededFuture(new Edition(Leadership.NONE, 0));
            }

            @Override
            public Future<Edition> write(Edition read, Leadership next) {
                throw new UnsupportedOperationException();
            }
        });
        primary.confirmedBy(() -> checks.incrementAndGet() == 1);

        vertx.runOnContext(_ -> primary.open());

        await("two readings").until(() -> readings.size() >= 2);
        assertEquals(List.of(2, 3), List.copyOf(readings).subList(0, 2));
    }
}
