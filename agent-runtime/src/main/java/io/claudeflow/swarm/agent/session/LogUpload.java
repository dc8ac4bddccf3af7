package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.output.LogStore;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.workspace.LateRows;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.LogBuffer;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Sends the log of one attempt to its store, repeatedly while the attempt runs, so that a killed agent loses little of it. */
final class LogUpload {
    private static final long MIN_INTERVAL_MILLIS = 1_000;
    /** Each upload replaces the whole log, so the interval grows by one millisecond for every this many bytes of the log. */
    private static final long BYTES_PER_MILLI = 32;

    private final Context context;
    private final StepKey attempt;
    private final LogBuffer buffer;
    private final @Nullable LogStore store;
    /** The log is stored once, at the end of an attempt that has not succeeded. */
    private final boolean onlyOnFailure;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private Future<?> sending = Future.succeededFuture();
    private long timer = -1;
    private boolean ended;

    /** @param store null: the swarm has no shared memory */
    LogUpload(Context context, StepKey attempt, String agent, Assign assign, @Nullable LogStore store) {
        this.onlyOnFailure = assign.getQuiet() || LateRows.include(assign);
        this.context = context;
        this.attempt = attempt;
        this.buffer = new LogBuffer(agent, assign.getLabel());
        this.store = store;
    }

    /** Appends lines to the log and schedules an upload. It may be called from any thread. */
    void add(List<String> lines) {
        buffer.add(lines);
        schedule();
    }

    private void schedule() {
        var target = store;
        if (target != null && !onlyOnFailure && scheduled.compareAndSet(false, true)) {
            context.runOnContext(_ -> sending.onComplete(_ -> {
                if (!ended) {
                    timer = context.owner()
                            .setTimer(MIN_INTERVAL_MILLIS + buffer.size() / BYTES_PER_MILLI, _ -> update(target));
                }
            }));
        }
    }

    private void update(LogStore target) {
        scheduled.set(false);
        sending = target.update(attempt, buffer.snapshot(false).write()).onFailure(_ -> schedule());
    }

    /** Uploads the final log and records it in the output. The returned future never fails. Call it on the Vert.x context. */
    Future<?> finish(boolean failed, RunOutput output) {
        ended = true;
        context.owner().cancelTimer(timer);
        if (buffer.size() == 0 || onlyOnFailure && !failed) {
            return Future.succeededFuture();
        }
        var target = store;
        var tail = failed ? buffer.tail() : "";
        if (target == null) {
            output.stored(DataPiece.Kind.LOG, "", buffer.size());
            output.logTail(tail);
            return Future.succeededFuture();
        }
        var log = buffer.snapshot(true).write();
        output.stored(DataPiece.Kind.LOG, log);
        return sending.transform(_ -> target.finish(attempt, log)).onFailure(cause -> {
            output.logTail(tail);
            if (!(cause instanceof SwarmException known && known.code().equals(ErrorCode.UNAVAILABLE))) {
                output.warn("the log is only in the agent's pod, because the shared memory did not take it: "
                        + cause.getMessage());
            }
        }).otherwiseEmpty();
    }
}
