package io.claudeflow.swarm.hivemind.codec;

import io.claudeflow.swarm.hivemind.codec.v1.DecideRecord;
import io.claudeflow.swarm.hivemind.codec.v1.DecisionRecord;
import io.claudeflow.swarm.hivemind.codec.v1.SpecRecord;
import io.claudeflow.swarm.hivemind.codec.v1.StepEndKindRecord;
import io.claudeflow.swarm.hivemind.codec.v1.StepEndRecord;
import io.claudeflow.swarm.hivemind.codec.v1.StrategyRecord;
import io.claudeflow.swarm.hivemind.codec.v1.SubtaskRecord;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.DecideSubtask;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import java.util.Objects;
import java.util.Optional;

/** Converts graphs of subtasks to records of the file format and back. */
final class WorkflowRecords {
    private static final String CHOSEN = "chosen";

    private WorkflowRecords() {}

    static void write(Workflow workflow, SpecRecord.Builder spec) {
        workflow.subtasks().forEach(subtask -> spec.addSubtasks(write(subtask)));
        spec.setFailSlow(!workflow.failFast());
    }

    static Workflow read(SpecRecord spec) {
        return new Workflow(spec.getSubtasksList().stream().map(WorkflowRecords::read).toList(), !spec.getFailSlow());
    }

    static StrategyRecord write(Strategy strategy) {
        return switch (strategy) {
            case PARALLEL -> StrategyRecord.STRATEGY_PARALLEL;
            case SEQUENTIAL -> StrategyRecord.STRATEGY_SEQUENTIAL;
            case CONSENSUS -> StrategyRecord.STRATEGY_CONSENSUS;
            case ADAPTIVE -> StrategyRecord.STRATEGY_ADAPTIVE;
        };
    }

    static Strategy read(StrategyRecord strategy, int number) {
        return switch (strategy) {
            case STRATEGY_PARALLEL -> Strategy.PARALLEL;
            case STRATEGY_SEQUENTIAL -> Strategy.SEQUENTIAL;
            case STRATEGY_CONSENSUS -> Strategy.CONSENSUS;
            case STRATEGY_ADAPTIVE -> Strategy.ADAPTIVE;
            case UNRECOGNIZED -> throw SpecRecords.unknown("strategy", number);
        };
    }

    private static SubtaskRecord write(Subtask subtask) {
        var record = SubtaskRecord.newBuilder()
                .setName(subtask.name())
                .setScript(subtask.script())
                .addAllDependsOn(subtask.dependsOn())
                .addAllItems(subtask.items())
                .setParallelism(subtask.parallelism())
                .setOptional(subtask.optional())
                .setItemOnly(subtask.itemOnly());
        if (subtask.agentType() != null) {
            record.setAgentType(subtask.agentType());
        }
        if (subtask.when() != null) {
            record.setWhen(subtask.when());
        }
        Optional.ofNullable(subtask.executor()).ifPresent(record::setExecutor);
        Optional.ofNullable(subtask.answer()).ifPresent(record::setAnswer);
        Optional.ofNullable(subtask.itemsFrom()).ifPresent(record::setItemsFrom);
        return record.build();
    }

    private static Subtask read(SubtaskRecord record) {
        return new Subtask(record.getName(), record.getScript(), record.getDependsOnList(),
                record.hasAgentType() ? record.getAgentType() : null, record.hasWhen() ? record.getWhen() : null,
                record.getItemsList(), record.getParallelism(), record.getOptional(),
                record.hasExecutor() ? record.getExecutor() : null, record.hasAnswer() ? record.getAnswer() : null,
                record.hasItemsFrom() ? record.getItemsFrom() : null, record.getItemOnly());
    }

    static DecideRecord write(DecideSubtask decide) {
        return DecideRecord.newBuilder()
                .setTaskUid(decide.taskUid())
                .setSubtask(decide.subtask())
                .setDecision(switch (decide.decision()) {
                    case RUN -> DecisionRecord.DECISION_RUN;
                    case SKIP -> DecisionRecord.DECISION_SKIP;
                    case FAIL -> DecisionRecord.DECISION_FAIL;
                })
                .setMessage(decide.message())
                .build();
    }

    static DecideSubtask read(DecideRecord record) {
        var decision = switch (record.getDecision()) {
            case DECISION_RUN -> DecideSubtask.Decision.RUN;
            case DECISION_SKIP -> DecideSubtask.Decision.SKIP;
            case DECISION_FAIL -> DecideSubtask.Decision.FAIL;
            case DECISION_UNSPECIFIED, UNRECOGNIZED -> throw SpecRecords.unknown("decision",
                    record.getDecisionValue());
        };
        return new DecideSubtask(record.getTaskUid(), record.getSubtask(), decision, record.getMessage());
    }

    /** The stored format has the winner and the reason in its message. */
    static StepEndRecord write(String path, Step.End end) {
        var record = StepEndRecord.newBuilder().setKind(switch (end.kind()) {
            case COMPLETED -> StepEndKindRecord.STEP_END_COMPLETED;
            case SKIPPED -> StepEndKindRecord.STEP_END_SKIPPED;
            case FAILED -> StepEndKindRecord.STEP_END_FAILED;
            case CANCELLED -> StepEndKindRecord.STEP_END_CANCELLED;
        })
                .setTruncated(end.truncated())
                .setMessage(path.isEmpty()
                        ? Objects.toString(end.reason(), "") + "\n" + end.message()
                        : end.chosen() ? CHOSEN : end.message());
        if (end.result() != null) {
            record.setResult(end.result());
        }
        return record.build();
    }

    static Step.End read(String path, StepEndRecord record) {
        var kind = switch (record.getKind()) {
            case STEP_END_COMPLETED -> Step.End.Kind.COMPLETED;
            case STEP_END_SKIPPED -> Step.End.Kind.SKIPPED;
            case STEP_END_FAILED -> Step.End.Kind.FAILED;
            case STEP_END_CANCELLED -> Step.End.Kind.CANCELLED;
            case STEP_END_UNSPECIFIED, UNRECOGNIZED -> throw SpecRecords.unknown("end of a step",
                    record.getKindValue());
        };
        var lines = record.getMessage().split("\n", path.isEmpty() ? 2 : 1);
        boolean chosen = path.startsWith(StepKey.CANDIDATE) && kind == Step.End.Kind.COMPLETED
                && lines[0].equals(CHOSEN);
        return new Step.End(kind, record.hasResult() ? record.getResult() : null, record.getTruncated(),
                chosen ? "" : lines[lines.length - 1], chosen,
                lines.length == 1 || lines[0].isEmpty() ? null : lines[0]);
    }
}
