package io.claudeflow.swarm.hivemind.adapter.bus;

import io.claudeflow.swarm.hivemind.port.SharedMemory;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.memory.MemoryChannels;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;

/** Reaches the memory's gateways over the event bus. */
public final class BusMemory implements SharedMemory {
    /** Enough to look at the data of a task with 10,000 steps. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** No client waits for a result that a condition reads, and a failure would fail its subtask, so that read waits for the memory. */
    private static final Duration RESULT_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final Vertx vertx;
    private final Bus bus;
    private final String clusterUid;

    public BusMemory(Vertx vertx, String clusterUid) {
        this.vertx = vertx;
        this.clusterUid = clusterUid;
        bus = new Bus(vertx);
    }

    @Override
    public Future<MemoryReply> send(MemoryCommand command) {
        return send(command,
                System.nanoTime() + (command instanceof MemoryCommand.ReadResult
                        ? RESULT_TIMEOUT.toNanos()
                        : command instanceof MemoryCommand.KeepForReuse ? TIMEOUT.toNanos() : 0));
    }

    private Future<MemoryReply> send(MemoryCommand command, long deadline) {
        return bus
                .requestAny(MemoryChannels.GATEWAY, new MemoryCommand.Request(clusterUid, command),
                        TraceContext.unsampled(), TIMEOUT)
                .recover(cause -> System.nanoTime() - deadline >= 0
                        || cause instanceof SwarmException known && (known.code().equals(ErrorCode.NOT_FOUND)
                                || command instanceof MemoryCommand.KeepForReuse
                                        && !known.code().equals(ErrorCode.UNAVAILABLE)
                                        && !known.code().equals(ErrorCode.INDETERMINATE))
                                                ? Future.failedFuture(cause)
                                                : vertx.timer(RETRY_INTERVAL.toMillis())
                                                        .compose(_ -> send(command, deadline)));
    }
}
