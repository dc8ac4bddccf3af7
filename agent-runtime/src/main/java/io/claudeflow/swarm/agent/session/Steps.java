package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.kit.trace.Span;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.CancelStep;
import io.claudeflow.swarm.mesh.agent.v1.CheckpointAck;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.agent.v1.ResultAck;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs the steps that the hive-mind assigns, and reports their outcomes. A result or a hand-back is sent to every leader that accepts the
 * agent, until it is acknowledged. Used on one Vert.x context.
 */
final class Steps {
    private static final Logger LOG = LoggerFactory.getLogger(Steps.class);

    private final Context context;
    private final StepDependencies tools;
    private final boolean once;
    private final SessionCounts counts;
    private final Consumer<AgentFrame> out;
    private final StepTable<RunningStep> table = new StepTable<>();
    private final WaitingItems ahead = new WaitingItems(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
            this::giveBack);
    private final Map<Step, Promise<Void>> acknowledgements = new HashMap<>();
    private final FinishedItems finished;
    private final Messages messages;
    private final KeptResults kept = new KeptResults();
    private final List<Waiter> waiters = new ArrayList<>();
    private Future<?> lastRun = Future.succeededFuture();
    private volatile List<Step> runningSteps = List.of();
    private String agent = "";
    private boolean watchesItems;
    private boolean taken;
    private boolean draining;

    private record Waiter(BooleanSupplier condition, Promise<Void> reached) {}

    /**
     * @param once runs one step only
     * @param out  sends a frame. Frames are dropped without a session; results, hand-backs, checkpoints and acceptances are sent again in the next one
     */
    Steps(Context context, StepDependencies tools, boolean once, SessionCounts counts, Consumer<AgentFrame> out) {
        this.context = context;
        this.tools = tools;
        this.once = once;
        this.counts = counts;
        this.out = out;
        finished = new FinishedItems(context.owner(), ahead::size);
        messages = new Messages(context, out, counts);
    }

    Messages messages() {
        return messages;
    }

    void assign(Assign assign, String name, int most) {
        agent = name;
        if (assign.hasAhead() && !table.knows(assign.getStep())) {
            ahead.add(assign);
            beginItems();
        } else {
            ahead.drop(assign.getStep());
            decide(assign, most);
        }
    }

    /** Begins the waiting items for which a slot is free. */
    private void beginItems() {
        if (draining) {
            ahead.giveAllBack();
        }
        while (ahead.size() > 0) {
            var next = ahead.next(table.count(RunningStep::takesSlot));
            if (next.isEmpty()) {
                break;
            }
            decide(next.get(), Integer.MAX_VALUE);
        }
        if (ahead.size() > 0 && !watchesItems) {
            watchesItems = true;
            context.owner().setTimer(WaitingItems.MAX_WAIT_MILLIS / 5, _ -> {
                watchesItems = false;
                beginItems();
            });
        }
    }

    private void giveBack(Step step, long ticket) {
        out.accept(Frames.returnItem(step, ticket, draining));
    }

    private void decide(Assign assign, int most) {
        var step = assign.getStep();
        switch (table.assign(step, most, draining)) {
            case StepTable.Decision.Runs() -> out.accept(Frames.accept(step));
            case StepTable.Decision.Ended(List<AgentFrame> words) -> words.forEach(out);
            case StepTable.Decision.GivenBack() -> out.accept(Frames.handBack(step));
            case StepTable.Decision.Refuse(String reason) -> reject(assign, reason);
            case StepTable.Decision.Start(List<Step> replaced) -> {
                if (once && taken) {
                    reject(assign, "the agent was started for one step, and has taken it");
                    return;
                }
                taken = true;
                replaced.forEach(older -> discard(older, "a newer attempt replaces it"));
                start(assign);
            }
        }
    }

    private void reject(Assign assign, String reason) {
        LOG.atInfo()
                .addKeyValue("task", assign.getName())
                .addKeyValue("attempt", assign.getStep().getAttempt())
                .addKeyValue("reason", reason)
                .log("step rejected");
        out.accept(Frames.reject(assign.getStep(), reason, draining));
    }

    private void start(Assign assign) {
        var step = assign.getStep();
        var executor = tools.executor(assign.getExecutor());
        var span = tools.tracer()
                .start("run step", TraceContext.parse(assign.getTraceparent()),
                        Map.of("swarm.task", assign.getName(), "swarm.namespace", assign.getNamespace(), "swarm.agent",
                                agent, "swarm.attempt", Integer.toString(step.getAttempt())));
        RunningStep running;
        try {
            running = new RunningStep(context, tools, executor, assign, agent, span.context(),
                    out, messages, counts, kept, finished);
        } catch (IllegalArgumentException e) {
            span.fail(String.valueOf(e.getMessage()));
            notStarted(step, "checkpoint: " + e.getMessage());
            return;
        }
        running.accept();
        // Thousands of items would push everything else out of the pod's log.
        var level = assign.getQuiet() || assign.hasAhead() ? Level.DEBUG : Level.INFO;
        LOG.atLevel(level)
                .addKeyValue("task", assign.getName())
                .addKeyValue("attempt", step.getAttempt())
                .log("step starts");
        table.started(step, running);
        lastRun = running.outcome();
        changed();
        running.outcome().onComplete(ended -> {
            running.over();
            var outcome = ended.succeeded()
                    ? ended.result()
                    : StepOutcome.notStarted("a defect of the agent ended the step: " + ended.cause());
            LOG.atLevel(outcome.end() == StepOutcome.End.SUCCEEDED ? level : Level.INFO)
                    .addKeyValue("task", assign.getName())
                    .addKeyValue("attempt", step.getAttempt())
                    .addKeyValue("outcome", outcome.end())
                    .addKeyValue("exitCode", outcome.exitCode())
                    .addKeyValue("ms", outcome.duration().toMillis())
                    .log("step ended");
            finish(span, outcome);
            if (isRunning(step, running)) {
                ended(step, running, outcome);
            }
        });
        running.executed().onComplete(_ -> beginItems());
    }

    private boolean isRunning(Step step, RunningStep running) {
        return table.running(step).filter(known -> known == running).isPresent();
    }

    private static void finish(Span span, StepOutcome outcome) {
        if (outcome.end() == StepOutcome.End.SUCCEEDED || outcome.end() == StepOutcome.End.PAUSED) {
            span.end();
        } else {
            span.fail(outcome.end() + ", exit code " + outcome.exitCode() + ": " + outcome.message());
        }
    }

    /**
     * A step that was killed because the lease ended is reported as cancelled. The task itself was not cancelled, so the ledger counts the
     * attempt as lost.
     */
    private void ended(Step step, RunningStep running, StepOutcome outcome) {
        if (!running.isHandBack(outcome)) {
            acknowledgements.put(step, running.acknowledgement());
            end(step, Stream.concat(running.end().stream(), Stream.of(running.result(outcome))));
            return;
        }
        running.lastCheckpointSaid().onComplete(_ -> {
            if (isRunning(step, running)) {
                table.handedBack(step,
                        Stream.concat(running.end().stream(), Stream.of(Frames.handBack(step))).toList());
                sayEnd(step);
            }
        });
    }

    private void notStarted(Step step, String reason) {
        out.accept(Frames.accept(step));
        end(step, Stream.of(Frames.result(Frames.withoutRun(step, Outcome.NOT_STARTED, reason))));
    }

    private void end(Step step, Stream<AgentFrame> words) {
        table.ended(step, words.toList());
        sayEnd(step);
    }

    /** Sends only the result or the hand-back; an unacknowledged checkpoint has been sent to this leader already. */
    private void sayEnd(Step step) {
        out.accept(table.words(step).getLast());
        changed();
    }

    void cancel(CancelStep cancel) {
        var step = cancel.getStep();
        var running = table.running(step);
        var words = table.words(step);
        if (running.isPresent()) {
            running.get().cancel(cancel.getReason(), Duration.ofMillis(cancel.getGraceMillis()));
        } else if (!words.isEmpty()) {
            words.forEach(out);
        } else if (cancel.getTicket() != 0 && !table.knows(step)) {
            ahead.giveBack(step, cancel.getTicket());
        } else if (!table.done(step)) {
            // The assignment never arrived; the cancellation still needs an answer.
            taken = true;
            end(step, Stream.of(Frames.result(Frames.withoutRun(step, Outcome.CANCELLED, cancel.getReason()))));
        }
    }

    void checkpointed(CheckpointAck ack) {
        table.running(ack.getStep()).ifPresent(running -> running.checkpointed(ack.getNumber()));
    }

    /** Empty if the step does not run. */
    Optional<StepRequests> requestsOf(Step step) {
        return table.running(step).map(RunningStep::requests);
    }

    void acknowledged(ResultAck ack) {
        ahead.drop(ack.getStep());
        Optional.ofNullable(acknowledgements.remove(ack.getStep())).ifPresent(Promise::tryComplete);
        if (ack.getVerdict() == ResultAck.Verdict.FENCED && table.running(ack.getStep()).isPresent()) {
            discard(ack.getStep(), "another attempt took its place");
        }
        table.acknowledged(ack.getStep());
        changed();
    }

    private void discard(Step step, String reason) {
        var running = table.forget(step);
        if (running != null) {
            LOG.atInfo()
                    .addKeyValue("taskUid", step.getTaskUid())
                    .addKeyValue("attempt", step.getAttempt())
                    .addKeyValue("reason", reason)
                    .log("step discarded");
            running.fenced(reason);
            running.kill(reason);
            changed();
        }
    }

    /** Reports to a new leader: unacknowledged results first, then running steps, then unanswered messages. */
    void welcomed() {
        table.unacknowledged().forEach(out);
        table.running().forEach((step, running) -> {
            out.accept(Frames.accept(step));
            running.sayAgain();
        });
        messages.sayAgain();
        changed();
    }

    /** The lease has ended: kills the steps that must not run twice. */
    void fence() {
        table.running()
                .values()
                .stream()
                .filter(RunningStep::fenceKills)
                .forEach(running -> running.kill("the agent lost its lease and killed the step, which must not run"
                        + " twice"));
    }

    /** Rejects new steps from now on. */
    void drain() {
        draining = true;
        ahead.giveAllBack();
    }

    /** Stops running steps and hands them back; steps that end by themselves in the meantime are reported normally. */
    void handBack(Duration grace) {
        table.running().values().forEach(running -> running.handBack("the agent is draining", grace));
    }

    void killAll(String reason) {
        drain();
        table.running().values().forEach(running -> running.kill(reason));
    }

    /** Any thread. */
    List<Step> running() {
        return runningSteps;
    }

    /** Completes when no step is running. */
    Future<Void> idle() {
        return when(table::idle);
    }

    /** Completes when no step is running and all outcomes are acknowledged. */
    Future<Void> settled() {
        return when(() -> table.idle() && table.unacknowledged().isEmpty());
    }

    /** Completes when one step has run, its outcome is acknowledged and its processes have ended. */
    Future<Void> done() {
        return when(() -> taken && table.idle() && table.unacknowledged().isEmpty())
                .compose(_ -> lastRun.transform(_ -> Future.succeededFuture()));
    }

    private Future<Void> when(BooleanSupplier condition) {
        Promise<Void> reached = Promise.promise();
        waiters.add(new Waiter(condition, reached));
        changed();
        return reached.future();
    }

    private void changed() {
        runningSteps = table.keys();
        var now = waiters.stream().filter(waiter -> waiter.condition().getAsBoolean()).toList();
        waiters.removeAll(now);
        now.forEach(waiter -> waiter.reached().tryComplete());
    }
}
