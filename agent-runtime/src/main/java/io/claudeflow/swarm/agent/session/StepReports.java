package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.executor.StepListener;
import io.claudeflow.swarm.agent.executor.StepLog;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.result.InlineResult;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.Output;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Forwards a running step's output to the log and its progress to the hive-mind, on the agent's context. Of several progress reports within
 * {@value #SAMPLE} ms only the last is sent.
 */
final class StepReports implements StepListener {
    static final long SAMPLE = 200;
    /** A quiet step, or an item that the agent got ahead, is reported only with its result if it ends sooner. */
    private static final long QUIET_START_MILLIS = 1_000;
    private static final long AHEAD_START_MILLIS = 200;

    private final Context context;
    private final Step step;
    private final boolean quiet;
    private final boolean ahead;
    /** The lines of a quiet step, which reach the pod's log only if it does not succeed. Guarded by this. */
    private final List<String> withheld = new ArrayList<>();
    private final StepLog log;
    private final LogUpload upload;
    private final RunOutput output = new RunOutput(sentence -> lines(List.of(StepLog.said(sentence))), this::waiting);
    private final Consumer<AgentFrame> out;
    private final AtomicReference<@Nullable Report> latest = new AtomicReference<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile int percent;
    /** Guarded by this, like the next field: what the step itself has reported last. */
    private Report own;
    private String waiting = "";
    private volatile boolean ended;
    private long number;
    private long startTimer = -1;

    private record Report(int percent, String message, boolean waiting) {}

    StepReports(Context context, StepLog log, LogUpload upload, Assign assign, Consumer<AgentFrame> out) {
        this.context = context;
        this.step = assign.getStep();
        this.quiet = assign.getQuiet();
        this.ahead = assign.hasAhead();
        this.log = log;
        this.upload = upload;
        this.out = out;
        this.percent = assign.getLastPercent();
        own = new Report(percent > 0 ? percent : -1, "", false);
    }

    /** Reports that the step has begun. Call on the context. */
    void start() {
        if (quiet || ahead) {
            startTimer = context.owner()
                    .setTimer(quiet ? QUIET_START_MILLIS : AHEAD_START_MILLIS, _ -> out.accept(Frames.accept(step)));
        } else {
            out.accept(Frames.accept(step));
        }
    }

    /** The last reported progress, of this attempt or an earlier one. Any thread. */
    int percent() {
        return percent;
    }

    /** Both logs get the lines in the same order, so that a reader can go on in one where it has stopped in the other. */
    @Override
    public synchronized void lines(List<String> lines) {
        if (quiet) {
            withheld.addAll(lines);
        } else {
            log.lines(lines);
        }
        upload.add(lines);
    }

    @Override
    public RunOutput output() {
        return output;
    }

    @Override
    public void keepEarly(InlineResult result, Output reported) {
        context.runOnContext(_ -> out.accept(Frames.earlyResult(step, result, reported)));
    }

    /** Stores the log before the result is reported, so that whoever sees the result can read it. */
    synchronized Future<StepOutcome> logged(StepOutcome outcome) {
        boolean failed = outcome.end() != StepOutcome.End.SUCCEEDED;
        if (failed) {
            log.lines(withheld);
        }
        return upload.finish(failed, output).map(outcome);
    }

    @Override
    public synchronized void progress(int now, String message) {
        if (now >= 0) {
            percent = now;
        }
        own = new Report(now, message, false);
        report();
    }

    /** While the step waits for a service, that message takes the place of its own. */
    private synchronized void waiting(String message) {
        waiting = message;
        if (!ended) {
            report();
        }
    }

    /** Repeats the last report after a reconnection, because frames are dropped while there is no connection. Call on the context. */
    synchronized void sayAgain() {
        if (number > 0 && !ended) {
            report();
        }
    }

    private void report() {
        latest.set(waiting.isEmpty() ? own : new Report(own.percent(), waiting, true));
        if (scheduled.compareAndSet(false, true)) {
            context.runOnContext(_ -> send());
        }
    }

    private void send() {
        sendLatest();
        context.owner().setTimer(SAMPLE, _ -> {
            scheduled.set(false);
            if (latest.get() != null && scheduled.compareAndSet(false, true)) {
                send();
            }
        });
    }

    private void sendLatest() {
        var report = latest.getAndSet(null);
        if (report != null) {
            number++;
            out.accept(Frames.progress(step, number, report.percent(), report.message(), report.waiting()));
        }
    }

    /** Sends the last progress report, because the step has ended. Call on the context. */
    void end() {
        ended = true;
        context.owner().cancelTimer(startTimer);
        sendLatest();
        log.end();
    }
}
