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
    /** A gateway that starts gets requests before it is connected to its backend. A repeated request goes to the next gateway. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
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
        return send(command, System.nanoTime());
    }

    private Future<MemoryReply> send(MemoryCommand command, long begin) {
        return bus
                .requestAny(MemoryChannels.GATEWAY, new MemoryCommand.Request(clusterUid, command),
                        TraceContext.unsampled(), TIMEOUT)
                .recover(cause -> System.nanoTime() - begin < retryPeriod(command, cause).toNanos()
                        ? vertx.timer(RETRY_INTERVAL.toMillis()).compose(_ -> send(command, begin))
                        : Future.failedFuture(cause));
    }

    /** For how long after its first attempt a command is repeated when it fails in that way. */
    private static Duration retryPeriod(MemoryCommand command, Throwable cause) {
        boolean unavailable = SwarmException.hasCode(cause, ErrorCode.UNAVAILABLE);
        return switch (command) {
            case MemoryCommand.ReadResult _ when !SwarmException.hasCode(cause, ErrorCode.NOT_FOUND) -> RESULT_TIMEOUT;
            case MemoryCommand.KeepForReuse _ when unavailable || !(cause instanceof SwarmException)
                    || SwarmException.hasCode(cause, ErrorCode.INDETERMINATE) ->
                TIMEOUT;
            // A swarm without a memory has no gateway, and its clients must not wait for one.
            case MemoryCommand.ListLogs _,MemoryCommand.ReadLogs _,MemoryCommand.ReadPart _,MemoryCommand.FindMissing _ when unavailable
                    && !Bus.hadNoHandler(cause) ->
                CONNECT_TIMEOUT;
            default -> Duration.ZERO;
        };
    }
}
