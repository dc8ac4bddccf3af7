package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.ApplyResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Done;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Refused;
import io.claudeflow.swarm.hivemind.ledger.swarm.Drain;
import io.claudeflow.swarm.hivemind.ledger.swarm.Register;
import io.claudeflow.swarm.kit.error.ErrorCode;
import java.util.ArrayList;

/**
 * The state machine. The same entries in the same order give the same results, changes and {@link #image()} on every replica.
 *
 * <p>Threads: confined to the thread that applies the log.
 */
public final class Ledger {
    private final LedgerState state;
    private final StepLifecycle attempts;
    private final TaskRules tasks;
    private final ReportRules reports;
    private final AgentRules agents;
    private final JobRules jobs;
    private final ClientRules clients;
    private final DecisionRules decisions;
    private final LlmRules llm;

    /** Creates a ledger in the state of that image. */
    public Ledger(LedgerImage image) {
        state = new LedgerState(image);
        attempts = new StepLifecycle(state);
        tasks = new TaskRules(state, attempts);
        llm = new LlmRules(state, attempts);
        reports = new ReportRules(state, attempts, llm);
        decisions = new DecisionRules(state, attempts.answers());
        agents = new AgentRules(state, attempts, decisions);
        jobs = new JobRules(state, attempts);
        clients = new ClientRules(state);
    }

    /** Applies the next entry of the log. */
    public ApplyResult apply(LedgerEntry entry) {
        var results = new ArrayList<LedgerResult>(entry.commands().size());
        if (entry.epoch() != state.epoch) {
            var refused = new Refused(ErrorCode.INVALID,
                    "the ledger is in epoch " + state.epoch + ", not in " + entry.epoch());
            entry.commands().forEach(_ -> results.add(refused));
            return state.applied(results);
        }
        state.salt = entry.salt();
        closeDue(entry);
        state.time = Math.max(state.time, entry.time());
        state.wallMillis = entry.wallMillis();
        for (var command : entry.commands()) {
            results.add(apply(command));
            llm.settle(tasks);
            decisions.crown();
        }
        closeDrain();
        state.expire();
        return state.applied(results);
    }

    /** A copy of the present state. */
    public LedgerImage image() {
        return state.image();
    }

    /** Logged milliseconds of the first open deadline, {@code Step.NEVER}: none. */
    public long nextDeadline() {
        return state.nextDeadline();
    }

    /** Handles deadlines that are due by the entry's time before its commands: each at its own time, in the order of deadline and key. */
    private void closeDue(LedgerEntry entry) {
        for (var due = state.deadlines.first(); due != null
                && due.time() <= entry.time(); due = state.deadlines.first()) {
            state.time = Math.max(state.time, due.time());
            state.wallMillis = entry.wallMillis() - (entry.time() - state.time);
            if (due.path().equals(Deadline.DECISION)) {
                decisions.due(due.taskUid());
            } else {
                tasks.due(due);
            }
            llm.settle(tasks);
        }
    }

    private void closeDrain() {
        var drain = state.drain();
        if (drain != null && !drain.drained() && (state.held.count() == 0 || state.time >= drain.deadline())) {
            state.drain(new Drain(drain.deadline(), drain.reason(), true));
        }
    }

    private LedgerResult apply(LedgerCommand command) {
        return switch (command) {
            case LedgerCommand.Lead lead -> {
                state.leaseMillis = lead.leaseMillis();
                yield done();
            }
            case LedgerCommand.UpdateTrust update -> {
                if (!update.trust().equals(state.trust())) {
                    state.trust(update.trust());
                }
                yield done();
            }
            case LedgerCommand.DeclareAgents declare -> agents.declare(declare);
            case LedgerCommand.RemoveAgents remove -> agents.remove(remove);
            case LedgerCommand.LoseAgent lose -> agents.lose(lose);
            case LedgerCommand.RegainAgent regain -> agents.regain(regain);
            case LedgerCommand.RestartAgent restart -> agents.restart(restart);
            case LedgerCommand.Submit submit -> tasks.submit(submit);
            case LedgerCommand.Assign assign -> tasks.assign(assign);
            case LedgerCommand.Cancel cancel -> tasks.cancel(cancel);
            case LedgerCommand.Update update -> tasks.update(update);
            case LedgerCommand.JobReport report -> jobs.report(report);
            case LedgerCommand.DecideSubtask decide -> attempts.flow().decide(decide);
            case LedgerCommand.ListItems list -> attempts.flow().list(list);
            case LedgerCommand.Rerun rerun -> tasks.rerun(rerun);
            case LedgerCommand.Elect elect -> attempts.answers().elect(elect);
            case LedgerCommand.OpenDecision open -> decisions.open(open);
            case LedgerCommand.CastBallot cast -> decisions.cast(cast);
            case LedgerCommand.ActOnDecision act -> decisions.act(act);
            case LedgerCommand.Sweep sweep -> tasks.sweep(sweep);
            case LedgerCommand.Ack ack -> tasks.ack(ack);
            case LedgerCommand.Settle settle -> clients.settle(settle);
            case LedgerCommand.Evict evict -> clients.evict(evict);
            case LedgerCommand.StepStarted started -> reports.started(started);
            case LedgerCommand.StepProgress progress -> reports.progress(progress);
            case LedgerCommand.StepCheckpoint checkpoint -> reports.checkpoint(checkpoint);
            case LedgerCommand.StepFinished finished -> reports.finished(finished);
            case LedgerCommand.RejectStep reject -> reports.rejected(reject);
            case LedgerCommand.ReturnItem item -> reports.returned(item);
            case LedgerCommand.HandBackStep back -> reports.handedBack(back);
            case LedgerCommand.BeginDrain begin -> {
                if (state.drain() == null) {
                    state.drain(new Drain(state.time + begin.millis(), begin.reason(), false));
                }
                yield done();
            }
            case LedgerCommand.SetMembership(var asked) -> {
                var before = state.membership();
                if (before == null || asked.generation() > before.generation()) {
                    state.membership(asked);
                }
                yield done();
            }
            case LedgerCommand.SetTopology(var asked) -> {
                // A leader of release 0.5.0 may have stored this generation without its models.
                if (asked.generation() > state.settings().generation()
                        || asked.generation() == state.settings().generation()
                                && !asked.models().equals(state.settings().models())) {
                    state.settings(asked);
                }
                yield done();
            }
            case LedgerCommand.WriteRegister write -> write(write);
            case LedgerCommand.CountUsage usage -> llm.count(usage);
            case LedgerCommand.PauseStep pause -> reports.paused(pause);
            case LedgerCommand.DecideApproval decide -> llm.decide(decide);
            case LedgerCommand.UseApproval use -> llm.use(use);
            case LedgerCommand.Tick _ -> done();
        };
    }

    /** Writing the same command again changes nothing, because the register then has another version. */
    private LedgerResult write(LedgerCommand.WriteRegister write) {
        var refusal = state.registers.refusal(write);
        if (refusal != null) {
            return refusal;
        }
        var present = state.registers.get(write.name());
        if (present.version() == write.expected()) {
            state.put(new Register(write.name(), write.value(), present.version() + 1));
        }
        return new LedgerResult.Registered(state.registers.get(write.name()));
    }

    private LedgerResult done() {
        return new Done(state.seq());
    }
}
