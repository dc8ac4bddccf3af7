package io.claudeflow.swarm.hivemind.codec;

import com.google.protobuf.ByteString;
import io.claudeflow.swarm.hivemind.codec.v1.AckRecord;
import io.claudeflow.swarm.hivemind.codec.v1.AssignRecord;
import io.claudeflow.swarm.hivemind.codec.v1.BeginDrainRecord;
import io.claudeflow.swarm.hivemind.codec.v1.CancelRecord;
import io.claudeflow.swarm.hivemind.codec.v1.CheckpointRecord;
import io.claudeflow.swarm.hivemind.codec.v1.CommandRecord;
import io.claudeflow.swarm.hivemind.codec.v1.EndingRecord;
import io.claudeflow.swarm.hivemind.codec.v1.EvictRecord;
import io.claudeflow.swarm.hivemind.codec.v1.FinishedRecord;
import io.claudeflow.swarm.hivemind.codec.v1.HandBackRecord;
import io.claudeflow.swarm.hivemind.codec.v1.LeadRecord;
import io.claudeflow.swarm.hivemind.codec.v1.ListItemsRecord;
import io.claudeflow.swarm.hivemind.codec.v1.LoseRecord;
import io.claudeflow.swarm.hivemind.codec.v1.ProgressRecord;
import io.claudeflow.swarm.hivemind.codec.v1.RegainRecord;
import io.claudeflow.swarm.hivemind.codec.v1.RemoveRecord;
import io.claudeflow.swarm.hivemind.codec.v1.ReportRecord;
import io.claudeflow.swarm.hivemind.codec.v1.RerunRecord;
import io.claudeflow.swarm.hivemind.codec.v1.RestartRecord;
import io.claudeflow.swarm.hivemind.codec.v1.ReturnItemRecord;
import io.claudeflow.swarm.hivemind.codec.v1.SettleRecord;
import io.claudeflow.swarm.hivemind.codec.v1.SubmitRecord;
import io.claudeflow.swarm.hivemind.codec.v1.SweepRecord;
import io.claudeflow.swarm.hivemind.codec.v1.TickRecord;
import io.claudeflow.swarm.hivemind.codec.v1.UpdateRecord;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.Ending;
import io.claudeflow.swarm.hivemind.ledger.step.Blob;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.AckTasks.Ack;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.Set;

/** Converts commands to records of the file format and back. */
final class CommandRecords {
    private CommandRecords() {}

    static CommandRecord write(LedgerCommand command) {
        var record = CommandRecord.newBuilder();
        switch (command) {
            case LedgerCommand.Lead(var term, var replica, var lease) -> record
                    .setLead(LeadRecord.newBuilder().setTerm(term).setReplica(replica).setLeaseMillis(lease));
            case LedgerCommand.UpdateTrust(var trust) -> record.setTrust(AgentRecords.write(trust));
            case LedgerCommand.DeclareAgents declare -> record.setDeclare(AgentRecords.write(declare));
            case LedgerCommand.RemoveAgents(var pods, var reason) ->
                record.setRemove(RemoveRecord.newBuilder().addAllPodUids(pods).setReason(reason));
            case LedgerCommand.Submit(var task, var proposed) -> {
                var submit = SubmitRecord.newBuilder().setTask(SpecRecords.write(task));
                if (proposed != null) {
                    submit.setProposed(AgentRecords.write(proposed));
                }
                record.setSubmit(submit);
            }
            case LedgerCommand.Assign(var step, var to) ->
                record.setAssign(
                        AssignRecord.newBuilder().setStep(AgentRecords.write(step)).setTo(AgentRecords.write(to)));
            case LedgerCommand.StepStarted(var step, var agent) -> record.setStarted(report(step, agent, ""));
            case LedgerCommand.StepProgress(var step, var agent, var percent, var message, var waiting) -> {
                var progress = ProgressRecord.newBuilder()
                        .setStep(AgentRecords.write(step))
                        .setAgentUid(agent)
                        .setMessage(message)
                        .setWaiting(waiting);
                if (percent != null) {
                    progress.setPercent(percent);
                }
                record.setProgress(progress);
            }
            case LedgerCommand.StepCheckpoint(var step, var agent, var number, var data) ->
                record.setCheckpoint(CheckpointRecord.newBuilder()
                        .setStep(AgentRecords.write(step))
                        .setAgentUid(agent)
                        .setNumber(number)
                        .setData(ByteString.copyFrom(data.bytes())));
            case LedgerCommand.StepFinished finished -> record.setFinished(finished(finished));
            case LedgerCommand.RejectStep(var step, var agent, var reason) ->
                record.setRejected(report(step, agent, reason));
            case LedgerCommand.ReturnItem(var step, var agent, var ticket) -> record.setReturnItem(
                    ReturnItemRecord.newBuilder()
                            .setStep(AgentRecords.write(step))
                            .setAgentUid(agent)
                            .setTicket(ticket));
            case LedgerCommand.HandBackStep(var step, var agent, var checkpoint) -> {
                var back = HandBackRecord.newBuilder().setStep(AgentRecords.write(step)).setAgentUid(agent);
                if (checkpoint != null) {
                    back.setCheckpoint(ByteString.copyFrom(checkpoint.bytes()));
                }
                record.setHandBack(back);
            }
            case LedgerCommand.LoseAgent(var agent, var reason) ->
                record.setLose(LoseRecord.newBuilder().setAgentUid(agent).setReason(reason));
            case LedgerCommand.RestartAgent(var agent, var session, var running) ->
                record.setRestart(RestartRecord.newBuilder()
                        .setAgentUid(agent)
                        .setSession(session)
                        .addAllRunning(running.stream().map(AgentRecords::write).toList()));
            case LedgerCommand.RegainAgent(var agent) -> record.setRegain(RegainRecord.newBuilder().setAgentUid(agent));
            case LedgerCommand.Cancel(var task, var reason, var kind) -> record.setCancel(CancelRecord.newBuilder()
                    .setTaskUid(task)
                    .setReason(reason)
                    .setSubtaskFailed(kind == Task.TerminationRequest.Kind.SUBTASK_FAILED));
            case LedgerCommand.Update(var task, var generation, var suspend, var priority, var spec, var budget) -> {
                var update = UpdateRecord.newBuilder()
                        .setTaskUid(task)
                        .setGeneration(generation)
                        .setSuspend(suspend)
                        .setPriority(priority);
                if (budget != null) {
                    update.setBudget(LlmCodec.write(budget));
                }
                record.setUpdate(spec == null ? update : update.setSpec(SpecRecords.write(spec)));
            }
            case LedgerCommand.JobReport report -> record.setJobReport(JobRecords.write(report));
            case LedgerCommand.DecideSubtask decide -> record.setDecide(WorkflowRecords.write(decide));
            case LedgerCommand.Rerun(var task, var generation, var all, var parameters, var again, var budget, var corrections, var reopensVote, var fresh) -> {
                var rerun = RerunRecord.newBuilder()
                        .setTaskUid(task)
                        .setGeneration(generation)
                        .setAll(all)
                        .putAllParameters(parameters)
                        .addAllAgain(again)
                        .addAllFresh(fresh)
                        .putAllCorrections(corrections)
                        .setReopensVote(reopensVote);
                record.setRerun(budget == null ? rerun : rerun.setBudget(LlmCodec.write(budget)));
            }
            case LedgerCommand.ListItems(var task, var subtask, var items) -> record
                    .setListItems(ListItemsRecord.newBuilder().setTaskUid(task).setSubtask(subtask).addAllItems(items));
            case LedgerCommand.Evict(var tasks) -> record.setEvict(EvictRecord.newBuilder().addAllTaskUids(tasks));
            case LedgerCommand.Sweep(var tasks, var asOf) -> {
                var sweep = SweepRecord.newBuilder().addAllTaskUids(tasks.stream().sorted().toList());
                record.setSweep(asOf == Long.MAX_VALUE ? sweep : sweep.setAsOf(asOf));
            }
            case LedgerCommand.Ack(var acks) -> record.setAck(AckRecord.newBuilder()
                    .addAllAcks(acks.stream()
                            .map(ack -> AckRecord.One.newBuilder()
                                    .setTaskUid(ack.taskUid())
                                    .setSeq(ack.seq())
                                    .build())
                            .toList()));
            case LedgerCommand.Settle(var session, var submitter, var upTo) ->
                record.setSettle(SettleRecord.newBuilder()
                        .setSession(session)
                        .setSubmitter(submitter)
                        .setUpTo(upTo));
            case LedgerCommand.BeginDrain(var millis, var reason) ->
                record.setDrain(BeginDrainRecord.newBuilder().setMillis(millis).setReason(reason));
            case LedgerCommand.SetMembership(var membership) ->
                record.setMembership(AgentRecords.write(membership));
            case LedgerCommand.SetTopology(var settings) -> record.setTopology(AgentRecords.write(settings));
            case LedgerCommand.OpenDecision open -> record.setOpenDecision(DecisionRecords.write(open));
            case LedgerCommand.Elect elect -> record.setElect(DecisionRecords.write(elect));
            case LedgerCommand.CastBallot cast -> record.setCastBallot(DecisionRecords.write(cast));
            case LedgerCommand.ActOnDecision act -> record.setActOnDecision(DecisionRecords.write(act));
            case LedgerCommand.WriteRegister write -> record.setWriteRegister(RegisterRecords.write(write));
            case LedgerCommand.CountUsage count -> record.setCountUsage(LlmCodec.write(count));
            case LedgerCommand.PauseStep pause -> record.setPauseStep(LlmCodec.write(pause));
            case LedgerCommand.DecideApproval decide -> record.setDecideApproval(LlmCodec.write(decide));
            case LedgerCommand.UseApproval use -> record.setUseApproval(LlmCodec.write(use));
            case LedgerCommand.Tick() -> record.setTick(TickRecord.getDefaultInstance());
        }
        return record.build();
    }

    static LedgerCommand read(CommandRecord record) {
        return switch (record.getBodyCase()) {
            case LEAD -> new LedgerCommand.Lead(record.getLead().getTerm(), record.getLead().getReplica(),
                    record.getLead().getLeaseMillis());
            case TRUST -> new LedgerCommand.UpdateTrust(AgentRecords.read(record.getTrust()));
            case DECLARE -> AgentRecords.read(record.getDeclare());
            case REMOVE -> new LedgerCommand.RemoveAgents(record.getRemove().getPodUidsList(),
                    record.getRemove().getReason());
            case SUBMIT -> new LedgerCommand.Submit(SpecRecords.read(record.getSubmit().getTask()),
                    record.getSubmit().hasProposed() ? AgentRecords.read(record.getSubmit().getProposed()) : null);
            case ASSIGN -> new LedgerCommand.Assign(AgentRecords.read(record.getAssign().getStep()),
                    AgentRecords.read(record.getAssign().getTo()));
            case STARTED -> new LedgerCommand.StepStarted(AgentRecords.read(record.getStarted().getStep()),
                    record.getStarted().getAgentUid());
            case PROGRESS -> new LedgerCommand.StepProgress(AgentRecords.read(record.getProgress().getStep()),
                    record.getProgress().getAgentUid(),
                    record.getProgress().hasPercent() ? record.getProgress().getPercent() : null,
                    record.getProgress().getMessage(), record.getProgress().getWaiting());
            case CHECKPOINT -> new LedgerCommand.StepCheckpoint(AgentRecords.read(record.getCheckpoint().getStep()),
                    record.getCheckpoint().getAgentUid(), record.getCheckpoint().getNumber(),
                    Blob.of(record.getCheckpoint().getData().toByteArray()));
            case FINISHED -> finished(record.getFinished());
            case REJECTED -> new LedgerCommand.RejectStep(AgentRecords.read(record.getRejected().getStep()),
                    record.getRejected().getAgentUid(), record.getRejected().getText());
            case RETURN_ITEM -> new LedgerCommand.ReturnItem(AgentRecords.read(record.getReturnItem().getStep()),
                    record.getReturnItem().getAgentUid(), record.getReturnItem().getTicket());
            case HAND_BACK -> new LedgerCommand.HandBackStep(AgentRecords.read(record.getHandBack().getStep()),
                    record.getHandBack().getAgentUid(), record.getHandBack().hasCheckpoint()
                            ? Blob.of(record.getHandBack().getCheckpoint().toByteArray())
                            : null);
            case LOSE -> new LedgerCommand.LoseAgent(record.getLose().getAgentUid(), record.getLose().getReason());
            case RESTART -> new LedgerCommand.RestartAgent(record.getRestart().getAgentUid(),
                    record.getRestart().getSession(),
                    record.getRestart().getRunningList().stream().map(AgentRecords::read).toList());
            case CANCEL -> new LedgerCommand.Cancel(record.getCancel().getTaskUid(), record.getCancel().getReason(),
                    record.getCancel().getSubtaskFailed()
                            ? Task.TerminationRequest.Kind.SUBTASK_FAILED
                            : Task.TerminationRequest.Kind.CANCEL);
            case UPDATE -> new LedgerCommand.Update(record.getUpdate().getTaskUid(), record.getUpdate().getGeneration(),
                    record.getUpdate().getSuspend(), record.getUpdate().getPriority(),
                    record.getUpdate().hasSpec() ? SpecRecords.read(record.getUpdate().getSpec()) : null,
                    record.getUpdate().hasBudget() ? LlmCodec.read(record.getUpdate().getBudget()).budget() : null);
            case JOB_REPORT -> JobRecords.read(record.getJobReport());
            case DECIDE -> WorkflowRecords.read(record.getDecide());
            case RERUN -> new LedgerCommand.Rerun(record.getRerun().getTaskUid(), record.getRerun().getGeneration(),
                    record.getRerun().getAll(), record.getRerun().getParametersMap(), record.getRerun().getAgainList(),
                    record.getRerun().hasBudget() ? LlmCodec.read(record.getRerun().getBudget()).budget() : null,
                    record.getRerun().getCorrectionsMap(), record.getRerun().getReopensVote(),
                    record.getRerun().getFreshList());
            case LIST_ITEMS -> new LedgerCommand.ListItems(record.getListItems().getTaskUid(),
                    record.getListItems().getSubtask(), record.getListItems().getItemsList());
            case EVICT -> new LedgerCommand.Evict(record.getEvict().getTaskUidsList());
            case SWEEP -> new LedgerCommand.Sweep(Set.copyOf(record.getSweep().getTaskUidsList()),
                    record.getSweep().hasAsOf() ? record.getSweep().getAsOf() : Long.MAX_VALUE);
            case ACK -> new LedgerCommand.Ack(record.getAck()
                    .getAcksList()
                    .stream()
                    .map(ack -> new Ack(ack.getTaskUid(), ack.getSeq()))
                    .toList());
            case SETTLE -> new LedgerCommand.Settle(record.getSettle().getSession(), record.getSettle().getSubmitter(),
                    record.getSettle().getUpTo());
            case DRAIN -> new LedgerCommand.BeginDrain(record.getDrain().getMillis(), record.getDrain().getReason());
            case MEMBERSHIP -> new LedgerCommand.SetMembership(AgentRecords.read(record.getMembership()));
            case TOPOLOGY -> new LedgerCommand.SetTopology(AgentRecords.read(record.getTopology()));
            case REGAIN -> new LedgerCommand.RegainAgent(record.getRegain().getAgentUid());
            case OPEN_DECISION -> DecisionRecords.read(record.getOpenDecision());
            case ELECT -> DecisionRecords.read(record.getElect());
            case CAST_BALLOT -> DecisionRecords.read(record.getCastBallot());
            case ACT_ON_DECISION -> DecisionRecords.read(record.getActOnDecision());
            case WRITE_REGISTER -> RegisterRecords.read(record.getWriteRegister());
            case COUNT_USAGE -> LlmCodec.read(record.getCountUsage());
            case PAUSE_STEP -> LlmCodec.read(record.getPauseStep());
            case DECIDE_APPROVAL -> LlmCodec.read(record.getDecideApproval());
            case USE_APPROVAL -> LlmCodec.read(record.getUseApproval());
            case TICK -> new LedgerCommand.Tick();
            case BODY_NOT_SET -> throw new UnreadableException(
                    "the log holds a command that this release does not know: start the release that wrote it", null);
        };
    }

    private static ReportRecord report(StepKey step, String agent, String text) {
        return ReportRecord.newBuilder().setStep(AgentRecords.write(step)).setAgentUid(agent).setText(text).build();
    }

    private static FinishedRecord finished(LedgerCommand.StepFinished finished) {
        var record = FinishedRecord.newBuilder()
                .setStep(AgentRecords.write(finished.step()))
                .setAgentUid(finished.agentUid())
                .setEnding(switch (finished.ending()) {
                    case SUCCEEDED -> EndingRecord.SUCCEEDED;
                    case FAILED -> EndingRecord.FAILED;
                    case TIMED_OUT -> EndingRecord.TIMED_OUT;
                    case CANCELLED -> EndingRecord.ENDED;
                    case NOT_STARTED -> EndingRecord.NOT_STARTED;
                    case BUDGET_SPENT -> EndingRecord.BUDGET_SPENT;
                    case NO_ANSWER -> EndingRecord.NO_ANSWER;
                })
                .setExitCode(finished.exitCode())
                .setValue(finished.value())
                .setTruncated(finished.truncated())
                .setDurationMillis(finished.durationMillis())
                .setMessage(finished.message())
                .setDigest(finished.digest());
        return (finished.output() == null ? record : record.setOutput(OutputRecords.write(finished.output()))).build();
    }

    private static LedgerCommand.StepFinished finished(FinishedRecord record) {
        var ending = switch (record.getEnding()) {
            case SUCCEEDED -> Ending.SUCCEEDED;
            case FAILED -> Ending.FAILED;
            case TIMED_OUT -> Ending.TIMED_OUT;
            case ENDED -> Ending.CANCELLED;
            case NOT_STARTED -> Ending.NOT_STARTED;
            case BUDGET_SPENT -> Ending.BUDGET_SPENT;
            case NO_ANSWER -> Ending.NO_ANSWER;
            case ENDING_UNSPECIFIED, UNRECOGNIZED -> throw SpecRecords.unknown("ending", record.getEndingValue());
        };
        return new LedgerCommand.StepFinished(AgentRecords.read(record.getStep()), record.getAgentUid(), ending,
                record.getExitCode(), record.getValue(), record.getTruncated(), record.getDurationMillis(),
                record.getMessage(), record.getDigest(),
                record.hasOutput() ? OutputRecords.read(record.getStep().getPath(), record.getOutput()) : null);
    }
}
