package io.claudeflow.swarm.hivemind.codec;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.Registers;
import io.claudeflow.swarm.hivemind.ledger.llm.LlmImage;
import io.claudeflow.swarm.hivemind.ledger.patch.OlderVotes;
import io.claudeflow.swarm.hivemind.ledger.task.TaskLimits;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import org.jspecify.annotations.Nullable;

/** The feature levels that this release reads and writes. */
final class FeatureLevels {
    private FeatureLevels() {}

    /** The feature level that a reader needs for that command. */
    static int level(LedgerCommand command) {
        return switch (command) {
            case LedgerCommand.Submit submit -> level(submit.task().spec());
            case LedgerCommand.Update update when limitsCost(update.budget()) -> LedgerEntry.TURN_LEVEL;
            case LedgerCommand.Update update when update.budget() != null ->
                Math.max(LedgerEntry.DATA_LEVEL, update.spec() == null ? 0 : level(update.spec()));
            case LedgerCommand.Update update when update.spec() != null ->
                Math.max(LedgerEntry.REGISTER_LEVEL, level(update.spec()));
            case LedgerCommand.Rerun rerun when limitsCost(rerun.budget()) -> LedgerEntry.TURN_LEVEL;
            case LedgerCommand.Rerun rerun when rerun.setsRepairs() -> LedgerEntry.REPAIR_LEVEL;
            case LedgerCommand.Rerun rerun when rerun.needsBaselineLevel() -> LedgerEntry.BASELINE_LEVEL;
            case LedgerCommand.Rerun rerun when !rerun.again().isEmpty() || rerun.budget() != null ->
                LedgerEntry.DATA_LEVEL;
            case LedgerCommand.Rerun _,LedgerCommand.ListItems _ -> LedgerEntry.RERUN_LEVEL;
            case LedgerCommand.Evict _ -> LedgerEntry.DATA_LEVEL;
            case LedgerCommand.Elect elect when elect.rules().usesGroups() -> LedgerEntry.TURN_LEVEL;
            case LedgerCommand.Elect elect when elect.rules().usesProof() -> LedgerEntry.PROOF_LEVEL;
            case LedgerCommand.Elect elect when elect.rules().repairs() > 0 -> LedgerEntry.REPAIR_LEVEL;
            case LedgerCommand.Elect elect when elect.rules().hasCheckRules() -> LedgerEntry.BASELINE_LEVEL;
            case LedgerCommand.Elect elect when elect.rules().judgedByModels() -> LedgerEntry.DATA_LEVEL;
            case LedgerCommand.WriteRegister write when write.name().equals(Registers.CONVERSATIONS) ->
                LedgerEntry.DATA_LEVEL;
            case LedgerCommand.WriteRegister write when write.name().equals(Registers.SUSPENSIONS) ->
                LedgerEntry.SUSPENSION_LEVEL;
            case LedgerCommand.WriteRegister _ -> LedgerEntry.REGISTER_LEVEL;
            case LedgerCommand.CountUsage _,LedgerCommand.PauseStep _,LedgerCommand.DecideApproval _,LedgerCommand.UseApproval _ ->
                LedgerEntry.LLM_LEVEL;
            case LedgerCommand.StepFinished finished when finished.ending() == LedgerCommand.Ending.BUDGET_SPENT
                    || finished.ending() == LedgerCommand.Ending.NO_ANSWER ->
                LedgerEntry.LLM_LEVEL;
            default -> LedgerEntry.COMMON_LEVEL;
        };
    }

    private static boolean limitsCost(@Nullable TaskBudget budget) {
        return budget != null && budget.cost() != null;
    }

    private static int level(TaskSpec spec) {
        if (spec.hasTurnFields()) {
            return LedgerEntry.TURN_LEVEL;
        }
        if (spec.hasLaterFields()) {
            return LedgerEntry.DATA_LEVEL;
        }
        if (TaskLimits.needsRerunLevel(spec)) {
            return LedgerEntry.RERUN_LEVEL;
        }
        if (TaskLimits.needsLlmLevel(spec)) {
            return LedgerEntry.LLM_LEVEL;
        }
        return TaskLimits.wide(spec) ? LedgerEntry.WIDE_LEVEL : LedgerEntry.COMMON_LEVEL;
    }

    /** The feature level that a reader needs for that image. */
    static int level(LedgerImage image) {
        if (image.registers().stream().anyMatch(register -> register.name().equals(Registers.SUSPENSIONS))) {
            return LedgerEntry.SUSPENSION_LEVEL;
        }
        if (image.tasks()
                .stream()
                .anyMatch(task -> task.spec().hasTurnFields() || !OlderVotes.lacksGroups(task))
                || image.decisions().decisions().stream().anyMatch(decision -> decision.rules().usesGroups())) {
            return LedgerEntry.TURN_LEVEL;
        }
        if (!image.tasks().stream().allMatch(OlderVotes::lacksProof)
                || image.decisions().decisions().stream().anyMatch(decision -> decision.rules().usesProof())) {
            return LedgerEntry.PROOF_LEVEL;
        }
        if (image.decisions().decisions().stream().anyMatch(decision -> decision.rules().repairs() > 0)) {
            return LedgerEntry.REPAIR_LEVEL;
        }
        if (image.decisions().decisions().stream().anyMatch(decision -> decision.rules().hasCheckRules())) {
            return LedgerEntry.BASELINE_LEVEL;
        }
        if (image.registers().stream().anyMatch(register -> register.name().equals(Registers.CONVERSATIONS))) {
            return LedgerEntry.DATA_LEVEL;
        }
        int least = image.registers().isEmpty() ? LedgerEntry.COMMON_LEVEL : LedgerEntry.REGISTER_LEVEL;
        return image.tasks()
                .stream()
                .mapToInt(task -> level(task.spec()))
                .reduce(image.llm().equals(LlmImage.NONE) ? least : LedgerEntry.LLM_LEVEL, Math::max);
    }

    static void check(String what, int level) {
        if (level < 1 || level > LedgerEntry.FEATURE_LEVEL) {
            throw new UnreadableException("the " + what + " has feature level " + level + ", this release reads 1 to "
                    + LedgerEntry.FEATURE_LEVEL + ": start the release that wrote it", null);
        }
    }
}
