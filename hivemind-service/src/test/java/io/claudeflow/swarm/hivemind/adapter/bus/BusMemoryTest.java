package io.claudeflow.swarm.hivemind.adapter.bus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.memory.MemoryChannels;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.mesh.memory.MemoryReply.Outcome;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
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
    void resultsTravelTogetherAndOnlyOneThatMayPassIsRepeated() {
        var requests = new CopyOnWriteArrayList<List<String>>();
        new Bus(vertx).serve(MemoryChannels.GATEWAY, (request, _) -> {
            var keys = ((MemoryCommand.KeepForReuse) request.command()).items()
                    .stream()
                    .map(item -> item.result().key())
                    .toList();
            requests.add(keys);
            var outcomes = keys.size() == 1
                    ? List.of(Outcome.DONE)
                    : List.of(Outcome.DONE,
                            new Outcome(ErrorCode.EXHAUSTED, "full"), new Outcome(ErrorCode.UNAVAILABLE, "away"));
            var json = Json.write(new MemoryReply.Outcomes(outcomes));
            return Future.<MemoryReply>succeededFuture(Json.read(json, MemoryReply.Outcomes.class));
        }).await();

        var kept = Future
                .<List<Future<Void>>>future(sent -> vertx.runOnContext(_ -> sent.complete(Stream.of("a", "b", "c")
                        .map(key -> memory.keepForReuse(new MemoryCommand.KeepForReuse.Item(
                                new MemoryCommand.KeepResult(key, "", false), List.of(), null)))
                        .toList())))
                .await();

        kept.getFirst().await();
        kept.getLast().await();
        assertEquals("full", assertThrows(SwarmException.class, kept.get(1)::await).getMessage());
        assertEquals(List.of(List.of("a", "b", "c"), List.of("c")), requests);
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
