package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.StepSummary;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.DivisionPlan;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How a wide failure is divided, and what its parts have done, as shown to people.
 *
 * @param coordinator the phase of the coordinator's step
 * @param parts empty until the coordinator has answered, and if it has not divided the failure
 * @param merge the name of the candidate whose patch is the merged parts; null if there are no parts
 * @param budget null if there are no parts
 */
public record DivisionSummary(String coordinator, List<Part> parts, @Nullable String merge,
        @Nullable Budget budget) {
    /**
     * The limits that hold for the whole task with its parts. A limit is null if the task has none of that kind.
     *
     * @param currency the currency of the cost; null if the prices name none
     * @param grown whether a limit is a default that has grown with the parts
     */
    public record Budget(@Nullable Long tokens, @Nullable BigDecimal cost, @Nullable String currency, boolean grown) {}

    /**
     * @param files paths, or common prefixes of paths that are followed by {@code *}
     * @param findings the number of the baseline's findings in these files
     * @param instruction what the coordinator has told the part; null: nothing
     * @param model null if the task names no models
     * @param leftOut why the merged patch lacks changes of this part, continuing the word "because"; null if the part counts, or has not ended
     * @param partly whether the merged patch has some of the part's files, although the part is left out
     * @param tokens the input and the output of all its calls
     * @param cost null if it has made no call, or if one of its calls had no price
     */
    public record Part(String name, List<String> files, int findings, @Nullable String instruction, String phase,
            @Nullable String agent, @Nullable String model, long patchBytes, @Nullable String leftOut, boolean partly,
            long tokens, @Nullable BigDecimal cost, @Nullable CostBasis costBasis) {}

    /**
     * Returns null if the task has no coordinator.
     *
     * @param account the task's account; null if it has called no model
     * @param defaultTokens the limit of a task that has set none; null if the task has set one
     */
    public static @Nullable DivisionSummary of(Task task, @Nullable Account account, @Nullable Long defaultTokens) {
        var coordinator = VoteSteps.current(task, StepKey.COORDINATOR);
        if (coordinator == null) {
            return null;
        }
        var spent = Objects.requireNonNullElse(account, Account.empty(task.uid()));
        var parts = Division.parts(task).stream().map(part -> part(task, part, spent.part(part.path()))).toList();
        var phase = StepSummary.phase(coordinator).word();
        return parts.isEmpty()
                ? new DivisionSummary(phase, parts, null, null)
                : new DivisionSummary(phase, parts, Division.MERGE, budget(task, spent, defaultTokens));
    }

    private static Budget budget(Task task, Account spent, @Nullable Long defaultTokens) {
        var limits = GrowingBudget.of(task);
        return new Budget(defaultTokens == null ? limits.tokens() : defaultTokens, limits.cost(),
                ModelUsage.basis(spent.models()).currency(),
                defaultTokens != null || !limits.equals(task.spec().llm()));
    }

    private static Part part(Task task, DivisionPlan.Part part, Account spent) {
        var step = Objects.requireNonNullElse(VoteSteps.current(task, part.path()), Step.blocked(part.path()));
        var output = step.finalOutput();
        var model = StepModels.of(task, part.path());
        var cost = ModelUsage.cost(spent.usage(), spent.models());
        var leftOut = Division.whyLeftOut(task, part.path());
        return new Part(part.path(), part.files(), part.findings(),
                part.instruction().isBlank() ? null : part.instruction(), StepSummary.phase(step).word(),
                step.assignment() == null ? null : step.assignment().agentName(), model.isEmpty() ? null : model,
                output == null ? 0 : output.patchBytes(), leftOut.orElse(null),
                leftOut.isPresent() && Division.mergedParts(task).contains(part.path()),
                spent.usage().tokens(), cost, cost == null ? null : ModelUsage.basis(spent.models()));
    }
}
