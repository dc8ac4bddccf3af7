package io.claudeflow.swarm.hivemind.adapter.bus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.memory.MemoryChannels;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BusMemoryTest {
    private static final MemoryCommand LIST = new MemoryCommand.ListLogs("task");

    private final Vertx vertx = Vertx.vertx();
    private final BusMemory memory = new BusMemory(vertx, "uid");

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private void gateway(Future<MemoryReply> reply) {
        new Bus(vertx).serve(MemoryChannels.GATEWAY, (_, _) -> reply).await();
    }

    @Test
    void logsAreReadWhileOneOfTwoGatewaysIsNotConnectedYet() {
        var logs = new MemoryReply.Logs(List.of());
        gateway(Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE, "not connected")));
        gateway(Future.succeededFuture(logs));
        assertEquals(List.of(logs, logs), Future.all(memory.send(LIST), memory.send(LIST)).await().list());
    }

    @Test
    void aGatewayThatNeverConnectsIsReportedWithItsReason() {
        gateway(Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE, "not connected")));
        var failure = assertThrows(SwarmException.class, () -> memory.send(LIST).await(25, TimeUnit.SECONDS));
        assertEquals("not connected", failure.getMessage());
    }

    @Test
    void aSwarmWithoutAMemoryIsAskedOnce() {
        var sent = new AtomicInteger();
        vertx.eventBus().addOutboundInterceptor(delivery -> {
            sent.incrementAndGet();
            delivery.next();
        });
        assertEquals(ErrorCode.UNAVAILABLE, assertThrows(SwarmException.class, memory.send(LIST)::await).code());
        assertEquals(1, sent.get());
    }
}
