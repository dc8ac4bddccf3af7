package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Verdict;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Verdict.Kind;
import io.claudeflow.swarm.hivemind.ledger.patch.PatchVote;
import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.RunHistory;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.mesh.agent.ExitMessage;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies what agents report about the steps that they hold. A report about an attempt that the agent no longer holds changes nothing. */
final class ReportRules {
    private static final Verdict STORED = new Verdict(Kind.STORED);

    private final LedgerState state;
    private final StepLifecycle attempts;
    private final LlmRules llm;

    ReportRules(LedgerState state, StepLifecycle attempts, LlmRules llm) {
        this.llm = llm;
        this.state = state;
        this.attempts = attempts;
    }

    LedgerResult started(LedgerCommand.StepStarted report) {
        if (present(report.step(), report.agentUid()) == null) {
            return late(report.step());
        }
        begun(report.step(), report.agentUid());
        return STORED;
    }

    LedgerResult progress(LedgerCommand.StepProgress report) {
        if (present(report.step(), report.agentUid()) == null) {
            return late(report.step());
        }
        begun(report.step(), report.agentUid());
        var present = present(report.step(), report.agentUid());
        if (present != null) {
            var progress = new Step.Progress(report.percent(), report.message(), report.waiting());
            state.put(present.task().with(present.step().with(progress)));
        }
        return STORED;
    }

    LedgerResult checkpoint(LedgerCommand.StepCheckpoint report) {
        if (present(report.step(), report.agentUid()) == null) {
            return late(report.step());
        }
        begun(report.step(), report.agentUid());
        var present = present(report.step(), report.agentUid());
        var last = present == null ? null : present.step().checkpoint();
        if (present == null || last != null && last.number() >= report.number()) {
            return new Verdict(Kind.DUPLICATE);
        }
        var saved = save(present.step(), new Step.Checkpoint(report.number(), report.data(), state.wall()));
        state.put(state.note(present.task().with(saved), "Checkpointed", present.holder(), saved.begun(),
                "checkpoint " + report.number() + ", " + report.data()));
        return STORED;
    }

    private Step save(Step step, Step.Checkpoint checkpoint) {
        return step.with(step.work().saved(checkpoint, state.time));
    }

    /** An agent that reports on a step has begun it, even if its start was not logged. */
    private void begun(StepKey key, String agentUid) {
        var present = present(key, agentUid);
        if (present != null && present.step().phase() == StepPhase.ASSIGNED) {
            attempts.start(present.task(), present.step());
        }
    }

    LedgerResult finished(LedgerCommand.StepFinished report) {
        var present = present(report.step(), report.agentUid());
        if (present == null) {
            return late(report.step());
        }
        var task = present.task();
        var step = reported(present.step(), report);
        remember(task, report);
        var value = report.value().isEmpty() ? null : report.value();
        if (task.termination() != null && completesLate(task, step, report)) {
            attempts.completedLate(task, step, value, report.truncated());
            return STORED;
        }
        if (task.termination() != null) {
            attempts.fulfilled(task, step, value, report.truncated());
            return STORED;
        }
        if (step.phase() == StepPhase.CANCELLING && report.ending() != LedgerCommand.Ending.SUCCEEDED) {
            attempts.returned(task, step, "HandedBack", "stopped, because the task is suspended");
            return STORED;
        }
        var said = report.message().isEmpty() ? "" : ": " + report.message();
        switch (report.ending()) {
            case SUCCEEDED -> attempts.completed(task, step, value, report.truncated(), report.digest());
            case FAILED -> attempts.failed(task, step, new StepLifecycle.Why("ExitCode",
                    exited(report), value, report.truncated()));
            case TIMED_OUT -> timedOut(task, step, new StepLifecycle.Why("TimedOut",
                    report.message().isEmpty() ? "ran longer than its timeout" : report.message(), value,
                    report.truncated()));
            case NOT_STARTED -> attempts.failed(task, step,
                    new StepLifecycle.Why("NotStarted", "could not be started" + said, value, report.truncated()));
            case BUDGET_SPENT, NO_ANSWER -> attempts.end(task, step, TaskPhase.FAILED,
                    new StepLifecycle.Why(EnumNames.pascal(report.ending()), report.message(), value,
                            report.truncated()));
            // The ledger did not ask for this: the agent ended the step for another reason, for example because it shuts down.
            case CANCELLED -> attempts.lost(task, step, StepLifecycle.Why.of("AgentLost", "ended by its agent" + said),
                    true);
        }
        return STORED;
    }

    /**
     * Whether a retry would repeat work that has succeeded. An agent holds back the results of items that it got ahead, and a quiet item has no
     * checkpoint with its answer.
     */
    private static boolean completesLate(Task task, Step step, LedgerCommand.StepFinished report) {
        var output = report.output();
        var holder = step.holder();
        return report.ending() == LedgerCommand.Ending.SUCCEEDED && (holder != null && holder.isAhead()
                || step.checkpoint() == null && task.isQuiet(step.path()) && (output == null || !output.reused()));
    }

    private void timedOut(Task task, Step step, StepLifecycle.Why why) {
        if (PatchVote.isTimeoutFinal(task, step)) {
            attempts.end(task, step, TaskPhase.FAILED, why);
        } else {
            attempts.failed(task, step, why);
        }
    }

    private Step reported(Step step, LedgerCommand.StepFinished report) {
        long millis = Math.max(0, report.durationMillis());
        var output = report.output();
        var reported = (output == null ? step : step.with(output.replacing(step.output(), state.seq())))
                .reported(report.exitCode(), state.wall().minusMillis(millis));
        var failure = switch (report.ending()) {
            case SUCCEEDED, CANCELLED -> "";
            case FAILED -> exited(report);
            case TIMED_OUT, NOT_STARTED, BUDGET_SPENT, NO_ANSWER -> report.message();
        };
        return step.path().startsWith(StepKey.SUB) || StepKey.isOfVote(step.path())
                ? reported.with(new Step.LastAttempt(millis, failure))
                : reported;
    }

    /** An agent's message usually begins with the exit code already. */
    private static String exited(LedgerCommand.StepFinished report) {
        if (Objects.equals(report.exitCode(), 0) && !report.message().isEmpty()) {
            return "failed: " + report.message();
        }
        var code = ExitMessage.of(report.exitCode(), "");
        return "ended with " + (report.message().startsWith(code)
                ? report.message()
                : code + (report.message().isEmpty() ? "" : ": " + report.message()));
    }

    /** Records the run for strategy adaptive. */
    private void remember(Task task, LedgerCommand.StepFinished report) {
        boolean failed = report.ending() == LedgerCommand.Ending.FAILED
                || report.ending() == LedgerCommand.Ending.TIMED_OUT;
        if (task.birth().choice() != null && (failed || report.ending() == LedgerCommand.Ending.SUCCEEDED)) {
            int millis = (int) Math.clamp(report.durationMillis(), 0, Integer.MAX_VALUE);
            state.histories.change(task.spec().at(report.step().path()).script(),
                    history -> history.ran(failed ? RunHistory.FAILED : millis));
        }
    }

    LedgerResult paused(LedgerCommand.PauseStep report) {
        var present = present(report.step(), report.agentUid());
        if (present == null) {
            return late(report.step());
        }
        llm.pause(present.task(), present.step(), report);
        return STORED;
    }

    LedgerResult rejected(LedgerCommand.RejectStep report) {
        var present = present(report.step(), report.agentUid());
        if (present == null) {
            return late(report.step());
        }
        attempts.rejected(present.task(), present.step(), "not taken: " + report.reason());
        return STORED;
    }

    LedgerResult returned(LedgerCommand.ReturnItem report) {
        var present = present(report.step(), report.agentUid());
        if (present == null || !present.holder().isAhead() || present.holder().ticket() != report.ticket()) {
            return late(report.step());
        }
        attempts.returned(present.task(), present.step().unassigned(), "HandedBack",
                "given back by " + present.holder().agentName() + " before it began");
        return STORED;
    }

    LedgerResult handedBack(LedgerCommand.HandBackStep report) {
        var present = present(report.step(), report.agentUid());
        if (present == null) {
            return late(report.step());
        }
        var step = present.step();
        if (present.task().spec().retries().onLost() == OnLost.NEVER) {
            // It has begun already: another agent would run it a second time.
            attempts.lost(present.task(), step, StepLifecycle.Why.of("AgentLost",
                    "its agent ended, and gave it back after it had begun"), false);
            return STORED;
        }
        var checkpoint = report.checkpoint();
        if (checkpoint != null) {
            long number = step.checkpoint() == null ? 1 : step.checkpoint().number() + 1;
            step = save(step, new Step.Checkpoint(number, checkpoint, state.wall()));
        }
        attempts.returned(present.task(), step, "HandedBack", "given back by an agent that ends");
        return STORED;
    }

    private Verdict late(StepKey key) {
        var task = state.task(key.taskUid());
        var step = task == null ? null : task.step(key.path());
        boolean stored = step != null && key.attempt() > 0 && step.stored() == key.attempt();
        return new Verdict(stored ? Kind.DUPLICATE : Kind.FENCED);
    }

    /** The task and step of a report, if that attempt is the present one and that agent holds it; else null. */
    private @Nullable Present present(StepKey key, String agentUid) {
        var task = state.task(key.taskUid());
        var step = task == null ? null : task.step(key.path());
        if (task == null || step == null || step.begun() != key.attempt()) {
            return null;
        }
        var holder = step.holder();
        return holder == null || !holder.agentUid().equals(agentUid) ? null : new Present(task, step, holder);
    }

    /** A step with the agent that holds it. */
    private record Present(Task task, Step step, Assignment holder) {}
}
