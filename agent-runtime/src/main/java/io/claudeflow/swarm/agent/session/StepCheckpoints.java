package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.checkpoint.CheckpointFolders;
import io.claudeflow.swarm.agent.checkpoint.CheckpointSeries;
import io.claudeflow.swarm.agent.checkpoint.CopyResult;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The checkpoints of a running step, one at a time: copies the files on a worker thread, then sends the checkpoint to the hive-mind, again
 * after each welcome until it is acknowledged. Used on one Vert.x context.
 */
final class StepCheckpoints {
    /** The number of checkpoints that the script can have waiting. */
    static final int MAX_WAITING_CHECKPOINTS = 16;

    private final Context context;
    private final Step step;
    private final boolean resumes;
    private final CheckpointFolders folders;
    private final CheckpointSeries series;
    private final Consumer<AgentFrame> out;
    private final RunOutput output;
    private final SessionCounts counts;
    private final long timer;
    private Future<Void> turn = Future.succeededFuture();
    private int asked;
    private boolean busy;
    private String lastProblem = "";
    private boolean ended;

    StepCheckpoints(Context context, Assign assign, CheckpointFolders folders, Consumer<AgentFrame> out,
            RunOutput output, SessionCounts counts) {
        this.context = context;
        this.step = assign.getStep();
        this.resumes = assign.getResume() && assign.getCheckpointNumber() > 0;
        this.folders = folders;
        this.series = new CheckpointSeries(assign.getCheckpointNumber(), resumes
                ? Optional.of(CheckpointData.of(assign.getCheckpoint().toByteArray()))
                : Optional.empty());
        this.out = out;
        this.output = output;
        this.counts = counts;
        this.timer = folders.isEmpty() || assign.getCheckpointIntervalMillis() <= 0
                ? -1
                : context.owner().setPeriodic(assign.getCheckpointIntervalMillis(), _ -> periodic());
    }

    /** Restores the files when the attempt resumes from a checkpoint, and returns that checkpoint's data. Blocking; any thread. */
    Optional<CheckpointData> restore() throws IOException {
        if (!resumes) {
            return Optional.empty();
        }
        int restored = folders.restore();
        if (restored > 0) {
            output.say(restored + " files that were missing or empty were restored from the last checkpoint");
        }
        return series.durable().map(CheckpointSeries.Saved::data);
    }

    boolean resumes() {
        return resumes;
    }

    /** Takes a checkpoint that the script requested; completes with its number when the ledger has it. */
    Future<Long> take(CheckpointData data) {
        if (ended) {
            return Future.failedFuture(over());
        } else if (asked >= MAX_WAITING_CHECKPOINTS) {
            return Future.failedFuture(new SwarmException(ErrorCode.EXHAUSTED, MAX_WAITING_CHECKPOINTS
                    + " checkpoints of this step wait already; wait for one before the next"));
        }
        asked++;
        return inTurn(copied -> switch (copied) {
            case CopyResult.Refused(String reason) -> Future.failedFuture(new SwarmException(ErrorCode.EXHAUSTED,
                    "no checkpoint was taken: " + reason));
            case CopyResult.Taken _,CopyResult.Unchanged _ -> series.durable(say(data));
        }).onComplete(_ -> asked--);
    }

    /** Sends a checkpoint without files, for which nobody waits. */
    void offer(CheckpointData data) {
        var _ = say(data);
    }

    private void periodic() {
        if (!busy) {
            busy = true;
            inTurn(this::ifChanged).onComplete(_ -> busy = false);
        }
    }

    /**
     * Takes a last checkpoint if files have changed since the previous one; completes when it is sent, at the latest after {@code limit}.
     */
    Future<Void> last(Duration limit) {
        return folders.isEmpty()
                ? Future.succeededFuture()
                : inTurn(this::ifChanged).timeout(Math.max(1, limit.toMillis()), TimeUnit.MILLISECONDS)
                        .otherwiseEmpty()
                        .mapEmpty();
    }

    private Future<Long> ifChanged(CopyResult copied) {
        boolean known = series.begun() || copied instanceof CopyResult.Unchanged(int files) && files == 0;
        boolean nothing = copied instanceof CopyResult.Refused || copied instanceof CopyResult.Unchanged && known;
        return Future.succeededFuture(nothing ? 0L : say(series.latest()).number());
    }

    private Future<Long> inTurn(Function<CopyResult, Future<Long>> then) {
        var mine = turn.compose(_ -> copy()).map(copied -> {
            tell(copied);
            return ended ? Future.<Long>failedFuture(over()) : then.apply(copied);
        });
        turn = mine.otherwiseEmpty().mapEmpty();
        return mine.compose(answer -> answer);
    }

    private static SwarmException over() {
        return new SwarmException(ErrorCode.UNAVAILABLE, "the run is over");
    }

    private Future<CopyResult> copy() {
        if (folders.isEmpty()) {
            return Future.succeededFuture(new CopyResult.Unchanged(0));
        }
        return context.owner()
                .executeBlocking(folders::copy, false)
                .transform(copied -> Future.succeededFuture(copied.succeeded()
                        ? Objects.requireNonNull(copied.result())
                        : new CopyResult.Refused("a defect of the agent: " + copied.cause())));
    }

    /** Logs the same problem only once. */
    private void tell(CopyResult copied) {
        var problem = copied instanceof CopyResult.Refused(String reason) ? reason : "";
        if (!problem.isEmpty()) {
            counts.failedCheckpoints().increment();
        }
        if (!problem.isEmpty() && !problem.equals(lastProblem)) {
            output.warn("no checkpoint was taken: " + problem);
        }
        lastProblem = problem;
    }

    private CheckpointSeries.Saved say(CheckpointData data) {
        var saved = series.next(data);
        out.accept(Frames.checkpoint(step, saved));
        return saved;
    }

    void acknowledged(long number) {
        if (series.acknowledged(number)) {
            counts.checkpoints().increment();
        }
    }

    /** Sends the unacknowledged checkpoint again, to a new leader. */
    void sayAgain() {
        open().ifPresent(out);
    }

    /** The checkpoint that the hive-mind has not acknowledged. */
    Optional<AgentFrame> open() {
        return series.open().map(saved -> Frames.checkpoint(step, saved));
    }

    /** The last checkpoint in the ledger that this attempt knows of. */
    Optional<CheckpointSeries.Saved> durable() {
        return series.durable();
    }

    /** The step has ended: takes no more checkpoints and fails those that wait. */
    void end(SwarmException reason) {
        ended = true;
        context.owner().cancelTimer(timer);
        series.fail(reason);
    }
}
