package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Done;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Refused;
import io.claudeflow.swarm.hivemind.ledger.LlmRecords;
import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.llm.Pause;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.llm.DecidedApproval;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Applies the commands about language models: usage, pauses of steps, and approvals. */
final class LlmRules {
    /** The most characters that a waiting step gets of each task's result. */
    private static final int RESULT_CHARS = 16_000;

    private final LedgerState state;
    private final StepLifecycle attempts;
    private final LlmRecords records;

    LlmRules(LedgerState state, StepLifecycle attempts) {
        this.state = state;
        this.attempts = attempts;
        records = state.llm.records();
    }

    LedgerResult count(LedgerCommand.CountUsage command) {
        if (state.llm.count(command.id())) {
            add(Account.SWARM, command, command.period());
            var id = Account.of(command.taskUid());
            if (state.task(id) != null || state.llm.hasSubmitted(id)) {
                add(id, command, 0);
                touch(id);
            }
        }
        return new Done(state.seq());
    }

    private void add(String id, LedgerCommand.CountUsage call, long period) {
        var known = records.account(id);
        var account = known == null || known.period() < period
                ? new Account(id, TokenUsage.NONE, period, List.of())
                : known;
        var counted = account.plus(call.usage(), call.models());
        state.llm.put(call.part().isEmpty() || !id.equals(call.taskUid())
                ? counted
                : counted.withPart(counted.part(call.part()).plus(call.usage(), call.models())));
    }

    /** Gives a task a new sequence number, so that readers of the change log see its usage and approvals. */
    private void touch(String uid) {
        var task = state.task(uid);
        if (task != null && !task.terminal()) {
            state.put(task);
        }
    }

    /** The step gives up its agent. That costs no retry. */
    void pause(Task task, Step held, LedgerCommand.PauseStep command) {
        var step = held.reported(null, state.wall()).with(held.work().kept());
        if (task.termination() != null) {
            attempts.fulfilled(task, step, null, false);
            return;
        }
        var pause = new Pause(task.uid(), step.path(), command.call(), command.awaited(), Map.of(), null);
        for (var uid : pause.awaited()) {
            var other = state.task(uid);
            if (other == null || other.terminal()) {
                pause = pause.with(uid,
                        other == null ? "The task has ended, and its result is no longer known." : result(other));
            }
        }
        state.llm.put(pause);
        var waiting = task.with(pause.over() ? attempts.ready(task, step) : step.to(StepPhase.SUSPENDED, Step.NEVER));
        state.put(pause.awaitsPerson()
                ? state.note(waiting, "InputRequired", step.assignment(), step.begun(),
                        "a call of " + command.call().tool() + " waits for approval")
                : state.note(waiting, "Delegated", step.assignment(), step.begun(),
                        "waits for the tasks that it has submitted"));
        touchOwner(pause);
    }

    private void touchOwner(Pause pause) {
        var owner = Account.of(pause.taskUid());
        if (!owner.equals(pause.taskUid())) {
            touch(owner);
        }
    }

    private static String result(Task ended) {
        var outcome = Objects.requireNonNull(ended.outcome());
        var text = outcome.phase() == TaskPhase.COMPLETED
                ? Objects.toString(outcome.result(), "")
                : "The task did not complete: " + outcome.message();
        return text.length() <= RESULT_CHARS
                ? text
                : text.substring(0, text.offsetByCodePoints(RESULT_CHARS + 1, -1)) + " [the rest is left out]";
    }

    LedgerResult decide(LedgerCommand.DecideApproval command) {
        var pause = records.pauses(command.taskUid())
                .filter(one -> one.awaited().isEmpty() && one.call().id().equals(command.id()))
                .findFirst()
                .orElse(null);
        if (pause == null) {
            return new Refused(ErrorCode.NOT_FOUND, "no call with the id " + command.id() + " waits for approval");
        }
        var earlier = pause.decision();
        if (earlier == null) {
            if (command.recorded()) {
                var id = Account.of(command.taskUid());
                state.llm.put(Objects.requireNonNullElse(records.account(id), Account.empty(id))
                        .with(new DecidedApproval(command.id(), pause.call().tool(), command.approved(), command.by(),
                                state.wall(), 1)));
            }
            var kind = command.approved() ? "Approved" : "Rejected";
            resume(pause.with(new Pause.Decided(command.approved(), command.reason(), 0)), kind,
                    command.by() + " has " + kind.toLowerCase(Locale.ROOT) + " the call of " + pause.call().tool());
            touchOwner(pause);
        } else if (earlier.approved() != command.approved()) {
            return new Refused(ErrorCode.INVALID,
                    "the call was " + (earlier.approved() ? "approved" : "rejected")
                            + " before, and that cannot be changed");
        }
        return new Done(state.seq());
    }

    /** An approval holds for one call with exactly the arguments that the person saw. */
    LedgerResult use(LedgerCommand.UseApproval command) {
        var pause = records.pause(command.step().taskUid(), command.step().path());
        var decision = pause == null ? null : pause.decision();
        if (pause == null || decision == null || !decision.approved() || !pause.call().tool().equals(command.tool())
                || !pause.call().arguments().equals(command.arguments())
                || decision.usedBy() != 0 && decision.usedBy() != command.id()) {
            return new Refused(GatewayProtocol.APPROVAL_REQUIRED, "the tool " + command.tool()
                    + " needs a person's approval for each call; only executor llm can ask for one");
        }
        state.llm.put(pause.with(new Pause.Decided(true, decision.reason(), command.id())));
        return new Done(state.seq());
    }

    /** After each command: hands results to the steps that wait for them, and cancels the tasks that nobody waits for any more. */
    void settle(TaskRules tasks) {
        while (true) {
            var ended = state.llm.nextEnded();
            var abandoned = ended == null ? state.llm.nextAbandoned() : null;
            if (ended != null) {
                records.pauses(Account.of(ended.uid()))
                        .filter(pause -> pause.awaited().contains(ended.uid()) && !pause.over())
                        .findFirst()
                        .ifPresent(pause -> resume(pause.with(ended.uid(), result(ended)), "Continued",
                                "the tasks that it has submitted have ended"));
            } else if (abandoned != null) {
                var _ = tasks.cancel(new LedgerCommand.Cancel(abandoned, "the task that waited for it has ended"));
            } else {
                return;
            }
        }
    }

    /** Stores a pause, and lets its step run again if the pause is over. */
    private void resume(Pause pause, String kind, String message) {
        state.llm.put(pause);
        var task = state.task(pause.taskUid());
        var step = task == null ? null : task.step(pause.path());
        if (pause.over() && task != null && step != null && step.phase() == StepPhase.SUSPENDED
                && task.termination() == null) {
            state.put(state.note(task.with(attempts.ready(task, step)), kind, null, step.begun(), message));
        }
    }
}
