package io.claudeflow.swarm.hivemind.codec;

import com.google.protobuf.ByteString;
import io.claudeflow.swarm.hivemind.codec.v1.CancelWishRecord;
import io.claudeflow.swarm.hivemind.codec.v1.EndRecord;
import io.claudeflow.swarm.hivemind.codec.v1.FailedPatchRecord;
import io.claudeflow.swarm.hivemind.codec.v1.HistoryRecord;
import io.claudeflow.swarm.hivemind.codec.v1.OutcomeRecord;
import io.claudeflow.swarm.hivemind.codec.v1.PhaseRecord;
import io.claudeflow.swarm.hivemind.codec.v1.StepRecord;
import io.claudeflow.swarm.hivemind.codec.v1.TaskRecord;
import io.claudeflow.swarm.hivemind.codec.v1.TransitionRecord;
import io.claudeflow.swarm.hivemind.ledger.step.Blob;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.Outcome;
import io.claudeflow.swarm.hivemind.ledger.task.RunHistory;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.Task.TerminationRequest;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskTransition;
import java.time.Instant;
import java.util.Map;

/** Converts tasks to records of the file format and back. */
final class TaskRecords {
    private TaskRecords() {}

    static TaskRecord write(Task task) {
        var record = TaskRecord.newBuilder()
                .setAbout(SpecRecords.write(task.about()))
                .setOrder(task.birth().order())
                .setSeq(task.seq())
                .setSubmittedMillis(task.birth().at().toEpochMilli())
                .setSubmittedTime(task.birth().time())
                .setSuspended(task.suspended());
        if (task.birth().deadline() != Step.NEVER) {
            record.setDeadline(task.birth().deadline());
        }
        if (task.birth().choice() != null) {
            record.setChoice(task.birth().choice());
        }
        task.steps().forEach(step -> record.addSteps(write(step)));
        var termination = task.termination();
        if (termination != null) {
            record.setCancel(CancelWishRecord.newBuilder()
                    .setReason(termination.reason())
                    .setForget(termination.kind() == TerminationRequest.Kind.FORGET)
                    .setDeadline(termination.kind() == TerminationRequest.Kind.DEADLINE)
                    .setSubtaskFailed(termination.kind() == TerminationRequest.Kind.SUBTASK_FAILED)
                    .setDecided(termination.kind() == TerminationRequest.Kind.DECIDED)
                    .setRestored(termination.kind() == TerminationRequest.Kind.RESTORED)
                    .setUndecided(termination.kind() == TerminationRequest.Kind.UNDECIDED));
        }
        var outcome = task.outcome();
        if (outcome != null) {
            record.setOutcome(write(outcome));
        }
        task.transitions().forEach(transition -> record.addTransitions(write(transition)));
        return record.build();
    }

    static Task read(TaskRecord record) {
        var birth = new Task.Birth(record.getOrder(), Instant.ofEpochMilli(record.getSubmittedMillis()),
                record.getSubmittedTime(), record.hasDeadline() ? record.getDeadline() : Step.NEVER,
                record.hasChoice() ? record.getChoice() : null);
        return new Task(SpecRecords.read(record.getAbout()), birth, record.getSeq(),
                record.getStepsList().stream().map(TaskRecords::read).toList(), record.getSuspended(),
                record.hasCancel() ? read(record.getCancel()) : null,
                record.hasOutcome() ? read(record.getOutcome()) : null,
                record.getTransitionsList().stream().map(TaskRecords::read).toList());
    }

    private static TerminationRequest read(CancelWishRecord termination) {
        var kinds = Map.of(TerminationRequest.Kind.FORGET, termination.getForget(), TerminationRequest.Kind.DEADLINE,
                termination.getDeadline(),
                TerminationRequest.Kind.SUBTASK_FAILED, termination.getSubtaskFailed(), TerminationRequest.Kind.DECIDED,
                termination.getDecided(),
                TerminationRequest.Kind.UNDECIDED, termination.getUndecided(), TerminationRequest.Kind.RESTORED,
                termination.getRestored());
        var kind = kinds.entrySet()
                .stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(TerminationRequest.Kind.CANCEL);
        return new TerminationRequest(kind, termination.getReason());
    }

    private static StepRecord write(Step step) {
        var record = StepRecord.newBuilder()
                .setPath(step.path())
                .setPhase(switch (step.phase()) {
                    case WAITING -> PhaseRecord.STEP_WAITING;
                    case BACKOFF -> PhaseRecord.STEP_BACKOFF;
                    case ASSIGNED -> PhaseRecord.STEP_ASSIGNED;
                    case RUNNING -> PhaseRecord.STEP_RUNNING;
                    case CANCELLING -> PhaseRecord.STEP_CANCELLING;
                    case FINISHED -> PhaseRecord.STEP_FINISHED;
                    case SUSPENDED -> PhaseRecord.STEP_SUSPENDED;
                    case JOB_WANTED -> PhaseRecord.STEP_JOB_WANTED;
                    case JOB_RUNNING -> PhaseRecord.STEP_JOB_RUNNING;
                    case ELECTING -> PhaseRecord.STEP_ELECTING;
                    case BLOCKED -> PhaseRecord.STEP_BLOCKED;
                    case DECIDING -> PhaseRecord.STEP_DECIDING;
                    case QUEUED -> PhaseRecord.STEP_QUEUED;
                })
                .setBegun(step.begun())
                .setStored(step.stored())
                .setCharged(step.charged())
                .setResumed(step.count().resumed())
                .setFresh(step.count().fresh())
                .setLostMillis(step.work().lostMillis())
                .setDeadline(step.deadline());
        if (step.assignment() != null) {
            record.setAssignment(AgentRecords.write(step.assignment()));
        }
        var progress = step.progress();
        if (progress != null) {
            record.setHasProgress(true).setProgressMessage(progress.message()).setWaiting(progress.waiting());
            if (progress.percent() != null) {
                record.setPercent(progress.percent());
            }
        }
        var checkpoint = step.checkpoint();
        if (checkpoint != null) {
            record.setHasCheckpoint(true)
                    .setCheckpointNumber(checkpoint.number())
                    .setCheckpointMillis(checkpoint.takenAt().toEpochMilli())
                    .setCheckpoint(ByteString.copyFrom(checkpoint.data().bytes()));
        }
        if (step.work().since() != Step.NEVER) {
            record.setSince(step.work().since());
        }
        if (step.startedAt() != null) {
            record.setStartedMillis(step.startedAt().toEpochMilli());
        }
        if (step.end() != null) {
            record.setEnd(WorkflowRecords.write(step.path(), step.end()));
        }
        if (step.last() != null) {
            record.setLastMillis(step.last().millis()).setLastFailure(step.last().failure());
        }
        step.work()
                .failedPatches()
                .forEach(patch -> record.addFailedPatchesBuilder()
                        .setContent(patch.content())
                        .setFailure(patch.failure())
                        .setNext(FailedPatchRecord.NextRound.valueOf(patch.next().name())));
        var vote = step.work().proofVote();
        if (vote != null) {
            record.getProofVoteBuilder()
                    .setAbstainedJudges(vote.abstainedJudges())
                    .setArbitrary(vote.arbitrary())
                    .setUsesGroups(vote.usesGroups());
        }
        var best = step.work().bestRound();
        if (best != null) {
            record.setBestRound(OutputRecords.write(best));
        }
        if (step.output() != null) {
            record.setOutput(OutputRecords.write(step.output()));
        }
        if (step.exitCode() != null) {
            record.setExitCode(step.exitCode());
        }
        return record.build();
    }

    private static Step read(StepRecord record) {
        var phase = switch (record.getPhase()) {
            case STEP_WAITING -> StepPhase.WAITING;
            case STEP_BACKOFF -> StepPhase.BACKOFF;
            case STEP_ASSIGNED -> StepPhase.ASSIGNED;
            case STEP_RUNNING -> StepPhase.RUNNING;
            case STEP_CANCELLING -> StepPhase.CANCELLING;
            case STEP_FINISHED -> StepPhase.FINISHED;
            case STEP_SUSPENDED -> StepPhase.SUSPENDED;
            case STEP_JOB_WANTED -> StepPhase.JOB_WANTED;
            case STEP_JOB_RUNNING -> StepPhase.JOB_RUNNING;
            case STEP_ELECTING -> StepPhase.ELECTING;
            case STEP_BLOCKED -> StepPhase.BLOCKED;
            case STEP_DECIDING -> StepPhase.DECIDING;
            case STEP_QUEUED -> StepPhase.QUEUED;
            case PHASE_UNSPECIFIED, UNRECOGNIZED -> throw SpecRecords.unknown("step phase", record.getPhaseValue());
        };
        var progress = record.getHasProgress()
                ? new Step.Progress(record.hasPercent() ? record.getPercent() : null, record.getProgressMessage(),
                        record.getWaiting())
                : null;
        var checkpoint = record.getHasCheckpoint()
                ? new Step.Checkpoint(record.getCheckpointNumber(), Blob.of(record.getCheckpoint().toByteArray()),
                        Instant.ofEpochMilli(record.getCheckpointMillis()))
                : null;
        var count = new Step.Count(record.getBegun(), record.getStored(), record.getCharged(), record.getResumed(),
                record.getFresh());
        var work = new Step.Work(checkpoint, record.hasSince() ? record.getSince() : Step.NEVER,
                record.getLostMillis(),
                record.getFailedPatchesList()
                        .stream()
                        .map(patch -> new Step.FailedPatch(patch.getContent(), patch.getFailure(),
                                Step.FailedPatch.Next.valueOf(patch.getNext().name())))
                        .toList(),
                record.hasProofVote()
                        ? new Step.ProofVote(record.getProofVote().getAbstainedJudges(),
                                record.getProofVote().getArbitrary(), record.getProofVote().getUsesGroups())
                        : null,
                record.hasBestRound() ? OutputRecords.read(record.getPath(), record.getBestRound()) : null);
        return new Step(record.getPath(), phase, count, record.getDeadline(),
                record.hasAssignment() ? AgentRecords.read(record.getAssignment()) : null, progress, work,
                record.hasStartedMillis() ? Instant.ofEpochMilli(record.getStartedMillis()) : null,
                record.hasExitCode() ? record.getExitCode() : null,
                record.hasEnd() ? WorkflowRecords.read(record.getPath(), record.getEnd()) : null,
                record.hasLastMillis() ? new Step.LastAttempt(record.getLastMillis(), record.getLastFailure()) : null,
                record.hasOutput() ? OutputRecords.read(record.getPath(), record.getOutput()) : null);
    }

    static HistoryRecord write(RunHistory history) {
        return HistoryRecord.newBuilder()
                .setScript(history.script())
                .addAllRuns(history.runs())
                .setAgreed(history.agreed())
                .setAlone(history.alone())
                .build();
    }

    static RunHistory read(HistoryRecord record) {
        return new RunHistory(record.getScript(), record.getRunsList(), record.getAgreed(), record.getAlone());
    }

    private static OutcomeRecord write(Outcome outcome) {
        var record = OutcomeRecord.newBuilder()
                .setPhase(switch (outcome.phase()) {
                    case COMPLETED -> EndRecord.END_COMPLETED;
                    case FAILED -> EndRecord.END_FAILED;
                    case CANCELLED -> EndRecord.END_CANCELLED;
                    case PENDING, RUNNING, SUSPENDED -> throw new IllegalStateException(outcome.phase() + " is no end");
                })
                .setTruncated(outcome.truncated())
                .setFinishedMillis(outcome.finishedAt().toEpochMilli())
                .setTime(outcome.time());
        if (outcome.result() != null) {
            record.setResult(outcome.result());
        }
        if (outcome.reason() != null) {
            record.setReason(outcome.reason());
        }
        if (outcome.message() != null) {
            record.setMessage(outcome.message());
        }
        return record.build();
    }

    private static Outcome read(OutcomeRecord record) {
        var phase = switch (record.getPhase()) {
            case END_COMPLETED -> TaskPhase.COMPLETED;
            case END_FAILED -> TaskPhase.FAILED;
            case END_CANCELLED -> TaskPhase.CANCELLED;
            case END_UNSPECIFIED, UNRECOGNIZED -> throw SpecRecords.unknown("outcome", record.getPhaseValue());
        };
        return new Outcome(phase, record.hasResult() ? record.getResult() : null, record.getTruncated(),
                record.hasReason() ? record.getReason() : null, record.hasMessage() ? record.getMessage() : null,
                Instant.ofEpochMilli(record.getFinishedMillis()), record.getTime());
    }

    private static TransitionRecord write(TaskTransition transition) {
        var record = TransitionRecord.newBuilder()
                .setSeq(transition.seq())
                .setAtMillis(transition.at().toEpochMilli())
                .setKind(transition.kind())
                .setAttempt(transition.attempt())
                .setMessage(transition.message());
        if (transition.agent() != null) {
            record.setAgent(transition.agent());
        }
        return record.build();
    }

    private static TaskTransition read(TransitionRecord record) {
        return new TaskTransition(record.getSeq(), Instant.ofEpochMilli(record.getAtMillis()), record.getKind(),
                record.hasAgent() ? record.getAgent() : null, record.getAttempt(), record.getMessage());
    }
}
