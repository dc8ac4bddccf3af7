package io.claudeflow.swarm.hivemind.adapter.bus;

import io.claudeflow.swarm.hivemind.port.SharedMemory;
import io.claudeflow.swarm.kit.batch.Batcher;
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
import java.util.function.Function;
import java.util.function.Supplier;

/** Reaches the memory's gateways over the event bus. The results of items travel in batches, on the context that has created this object. */
public final class BusMemory implements SharedMemory {
    /** Enough to look at the data of a task with 10,000 steps. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** No client waits for a result that a condition reads, and a failure would fail its subtask, so that read waits for the memory. */
    private static final Duration RESULT_TIMEOUT = Duration.ofMinutes(5);
    /** A gateway that starts gets requests before it is connected to its backend. A repeated request goes to the next gateway. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private static final Batcher.Limits BATCH = new Batcher.Limits(64, 512 << 10, Duration.ofMillis(100));

    private final Vertx vertx;
    private final Bus bus;
    private final String clusterUid;
    private final Batcher<MemoryCommand.KeepForReuse.Item, MemoryReply.Outcome> reusable;

    public BusMemory(Vertx vertx, String clusterUid) {
        this.vertx = vertx;
        this.clusterUid = clusterUid;
        bus = new Bus(vertx);
        reusable = new Batcher<>(vertx.getOrCreateContext(), BATCH, item -> item.result().result().length(),
                items -> request(new MemoryCommand.KeepForReuse(items))
                        .map(reply -> ((MemoryReply.Outcomes) reply).items()));
    }

    @Override
    public Future<MemoryReply> send(MemoryCommand command) {
        return repeated(() -> request(command), cause -> retryPeriod(command, cause), System.nanoTime());
    }

    @Override
    public Future<Void> keepForReuse(MemoryCommand.KeepForReuse.Item item) {
        return repeated(() -> reusable.add(item).compose(BusMemory::done), BusMemory::reuseRetryPeriod,
                System.nanoTime());
    }

    private static Future<Void> done(MemoryReply.Outcome outcome) {
        return outcome.failure() instanceof ErrorCode code
                ? Future.failedFuture(new SwarmException(code, outcome.message()))
                : Future.succeededFuture();
    }

    private Future<MemoryReply> request(MemoryCommand command) {
        return bus.requestAny(MemoryChannels.GATEWAY, new MemoryCommand.Request(clusterUid, command),
                TraceContext.unsampled(), TIMEOUT);
    }

    private <T> Future<T> repeated(Supplier<Future<T>> attempt, Function<Throwable, Duration> period, long begin) {
        return attempt.get()
                .recover(cause -> System.nanoTime() - begin < period.apply(cause).toNanos()
                        ? vertx.timer(RETRY_INTERVAL.toMillis()).compose(_ -> repeated(attempt, period, begin))
                        : Future.failedFuture(cause));
    }

    private static Duration reuseRetryPeriod(Throwable cause) {
        return !(cause instanceof SwarmException) || SwarmException.hasCode(cause, ErrorCode.UNAVAILABLE)
                || SwarmException.hasCode(cause, ErrorCode.INDETERMINATE) ? TIMEOUT : Duration.ZERO;
    }

    /** For how long after its first attempt a command is repeated when it fails in that way. */
    private static Duration retryPeriod(MemoryCommand command, Throwable cause) {
        boolean unavailable = SwarmException.hasCode(cause, ErrorCode.UNAVAILABLE);
        return switch (command) {
            case MemoryCommand.ReadResult _ when !SwarmException.hasCode(cause, ErrorCode.NOT_FOUND) -> RESULT_TIMEOUT;
            // A swarm without a memory has no gateway, and its clients must not wait for one.
            case MemoryCommand.ListLogs _,MemoryCommand.ReadLogs _,MemoryCommand.ReadPart _,MemoryCommand.FindMissing _ when unavailable
                    && !Bus.hadNoHandler(cause) ->
                CONNECT_TIMEOUT;
            default -> Duration.ZERO;
        };
    }
}
