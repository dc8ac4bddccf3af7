package io.claudeflow.swarm.hivemind.codec;

import io.claudeflow.swarm.hivemind.codec.v1.AccountRecord;
import io.claudeflow.swarm.hivemind.codec.v1.CountUsageRecord;
import io.claudeflow.swarm.hivemind.codec.v1.DecideApprovalRecord;
import io.claudeflow.swarm.hivemind.codec.v1.DecidedApprovalRecord;
import io.claudeflow.swarm.hivemind.codec.v1.LlmSettingsRecord;
import io.claudeflow.swarm.hivemind.codec.v1.PauseRecord;
import io.claudeflow.swarm.hivemind.codec.v1.PauseStepRecord;
import io.claudeflow.swarm.hivemind.codec.v1.ToolCallRecord;
import io.claudeflow.swarm.hivemind.codec.v1.UseApprovalRecord;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.llm.Pause;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.DecidedApproval;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.claudeflow.swarm.mesh.llm.LlmState;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Converts what the ledger stores about language models to records of the file format and back. */
final class LlmCodec {
    private LlmCodec() {}

    static LlmSettingsRecord write(LlmSettings settings) {
        var record = LlmSettingsRecord.newBuilder().addAllTools(settings.tools()).addAllApprove(settings.approve());
        Optional.ofNullable(settings.answer()).ifPresent(record::setAnswer);
        Optional.ofNullable(settings.tokens()).ifPresent(record::setTokens);
        Optional.ofNullable(settings.turns()).ifPresent(record::setTurns);
        Optional.ofNullable(settings.cost()).map(BigDecimal::toPlainString).ifPresent(record::setCost);
        return record.addAllModels(settings.models()).build();
    }

    static LlmSettings read(LlmSettingsRecord record) {
        return new LlmSettings(record.getToolsList(), record.getApproveList(),
                record.hasAnswer() ? record.getAnswer() : null,
                record.hasTokens() ? record.getTokens() : null, record.hasTurns() ? record.getTurns() : null,
                record.getModelsList(), record.hasCost() ? new BigDecimal(record.getCost()) : null);
    }

    static AccountRecord write(Account account) {
        var usage = account.usage();
        return AccountRecord.newBuilder()
                .setId(account.id())
                .setCalls(usage.calls())
                .setInput(usage.input())
                .setCached(usage.cached())
                .setOutput(usage.output())
                .setPeriod(account.period())
                .addAllDecided(account.decided().stream().map(LlmCodec::write).toList())
                .addAllModels(account.models().stream().map(LlmCodec::write).toList())
                .addAllParts(account.parts().stream().map(LlmCodec::write).toList())
                .build();
    }

    static Account read(AccountRecord record) {
        return new Account(record.getId(),
                new TokenUsage(record.getCalls(), record.getInput(), record.getCached(), record.getOutput()),
                record.getPeriod(), record.getModelsList().stream().map(LlmCodec::model).toList(),
                record.getDecidedList().stream().map(LlmCodec::read).toList(),
                record.getPartsList().stream().map(LlmCodec::read).toList());
    }

    private static DecidedApprovalRecord write(DecidedApproval one) {
        return DecidedApprovalRecord.newBuilder()
                .setId(one.id())
                .setTool(one.tool())
                .setApproved(one.approved())
                .setBy(one.by())
                .setAt(one.at().toEpochMilli())
                .setCalls(one.calls())
                .build();
    }

    private static DecidedApproval read(DecidedApprovalRecord record) {
        return new DecidedApproval(record.getId(), record.getTool(), record.getApproved(), record.getBy(),
                Instant.ofEpochMilli(record.getAt()), record.getCalls());
    }

    private static AccountRecord write(ModelUsage model) {
        return write(new Account(model.model(), model.usage(), 0, List.of())).toBuilder()
                .setCost(Objects.toString(model.cost(), ""))
                .setCurrency(Objects.toString(model.basis().currency(), ""))
                .setPricesOf(Objects.toString(model.basis().pricesOf(), ""))
                .setEstimatedTokens(model.basis().estimatedTokens())
                .build();
    }

    private static ModelUsage model(AccountRecord record) {
        return new ModelUsage(record.getId(), read(record).usage(),
                record.getCost().isEmpty() ? null : new BigDecimal(record.getCost()),
                new CostBasis(record.getCurrency().isEmpty() ? null : record.getCurrency(),
                        record.getPricesOf().isEmpty() ? null : record.getPricesOf(), record.getEstimatedTokens()));
    }

    static LlmSettingsRecord write(TaskBudget budget) {
        return write(LlmSettings.NONE.with(budget));
    }

    static PauseRecord write(Pause pause) {
        var record = PauseRecord.newBuilder()
                .setTaskUid(pause.taskUid())
                .setPath(pause.path())
                .setCall(write(pause.call()))
                .addAllAwaited(pause.awaited())
                .putAllResults(pause.results());
        var decision = pause.decision();
        if (decision != null) {
            record.setApproved(decision.approved()).setReason(decision.reason()).setUsedBy(decision.usedBy());
        }
        return record.build();
    }

    static Pause read(PauseRecord record) {
        return new Pause(record.getTaskUid(), record.getPath(), read(record.getCall()), record.getAwaitedList(),
                record.getResultsMap(),
                record.hasApproved()
                        ? new Pause.Decided(record.getApproved(), record.getReason(), record.getUsedBy())
                        : null);
    }

    private static ToolCallRecord write(LlmState.Approval call) {
        return ToolCallRecord.newBuilder().setId(call.id()).setTool(call.tool()).setArguments(call.arguments()).build();
    }

    private static LlmState.Approval read(ToolCallRecord record) {
        return new LlmState.Approval(record.getId(), record.getTool(), record.getArguments());
    }

    static CountUsageRecord write(LedgerCommand.CountUsage count) {
        return CountUsageRecord.newBuilder()
                .setId(count.id())
                .setUsage(write(new Account(count.taskUid(), count.usage(), count.period(), count.models())))
                .setPart(count.part())
                .build();
    }

    static LedgerCommand read(CountUsageRecord record) {
        var used = read(record.getUsage());
        return new LedgerCommand.CountUsage(record.getId(), used.id(), used.usage(), used.period(), used.models(),
                record.getPart());
    }

    static PauseStepRecord write(LedgerCommand.PauseStep pause) {
        return PauseStepRecord.newBuilder()
                .setStep(AgentRecords.write(pause.step()))
                .setAgentUid(pause.agentUid())
                .setCall(write(pause.call()))
                .addAllAwaited(pause.awaited())
                .build();
    }

    static LedgerCommand read(PauseStepRecord record) {
        return new LedgerCommand.PauseStep(AgentRecords.read(record.getStep()), record.getAgentUid(),
                read(record.getCall()),
                record.getAwaitedList());
    }

    static DecideApprovalRecord write(LedgerCommand.DecideApproval decide) {
        return DecideApprovalRecord.newBuilder()
                .setTaskUid(decide.taskUid())
                .setId(decide.id())
                .setApproved(decide.approved())
                .setBy(decide.by())
                .setRecorded(decide.recorded())
                .setReason(decide.reason())
                .build();
    }

    static LedgerCommand read(DecideApprovalRecord record) {
        return new LedgerCommand.DecideApproval(record.getTaskUid(), record.getId(), record.getApproved(),
                record.getBy(), record.getReason(), record.getRecorded());
    }

    static UseApprovalRecord write(LedgerCommand.UseApproval use) {
        return UseApprovalRecord.newBuilder()
                .setId(use.id())
                .setStep(AgentRecords.write(use.step()))
                .setTool(use.tool())
                .setArguments(use.arguments())
                .build();
    }

    static LedgerCommand read(UseApprovalRecord record) {
        return new LedgerCommand.UseApproval(record.getId(), AgentRecords.read(record.getStep()), record.getTool(),
                record.getArguments());
    }
}
