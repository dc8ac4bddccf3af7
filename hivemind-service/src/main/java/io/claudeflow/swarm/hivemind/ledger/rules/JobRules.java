package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Done;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies what the operator observes of Jobs. If the Job runs an agent, the agent reports success itself, and these reports can only say
 * that the Job failed or is gone. The first of this report and the loss of the agent's lease ends the attempt.
 */
final class JobRules {
    private final LedgerState state;
    private final StepLifecycle attempts;

    JobRules(LedgerState state, StepLifecycle attempts) {
        this.state = state;
        this.attempts = attempts;
    }

    LedgerResult report(LedgerCommand.JobReport report) {
        var key = report.step();
        var task = state.task(key.taskUid());
        var step = task == null ? null : task.step(key.path());
        if (task == null || step == null || !step.phase().underWay() || step.begun() != key.attempt()
                || !task.spec().place().job()) {
            return new Done(state.seq());
        }
        boolean foreign = task.spec().place() == StepPlace.FOREIGN_JOB;
        switch (report.phase()) {
            case STARTED -> {
                if (foreign && step.phase() == StepPhase.JOB_WANTED) {
                    attempts.startedOutside(task, step);
                }
            }
            case SUCCEEDED -> {
                if (foreign) {
                    var said = withFlaw(step, report.reason()).reported(report.exitCode(), state.wall());
                    attempts.completed(task, said, report.message().isEmpty() ? null : report.message(), false, "");
                }
            }
            case FAILED -> failed(task, step, report);
            case GONE -> attempts.lost(task, step, StepLifecycle.Why.of("PodGone", report.message()), true);
        }
        return new Done(state.seq());
    }

    private Step withFlaw(Step step, @Nullable String flaw) {
        return flaw == null
                ? step
                : step.with(
                        new StepOutput(step.begun(), state.seq(), List.of(), List.of(), flaw, "", List.of(),
                                List.of(), "", 0, "", false, StepOutput.Tests.UNKNOWN, null, false));
    }

    private void failed(Task task, Step step, LedgerCommand.JobReport report) {
        var reason = report.reason() == null ? "ExitCode" : report.reason();
        var said = report.exitCode() == null ? step : step.reported(report.exitCode(), state.wall());
        if (step.phase() == StepPhase.CANCELLING) {
            attempts.returned(task, said, "HandedBack", report.message());
        } else {
            attempts.failed(task, said, StepLifecycle.Why.of(reason, report.message()));
        }
    }
}
