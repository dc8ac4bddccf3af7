package io.claudeflow.swarm.jobs.submit;

import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.jobs.models.ModelPrices;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.Costs;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.util.ArrayList;
import java.util.Locale;
import java.util.OptionalInt;

/**
 * Chooses the limits of a task that is always budgeted from its options, its defaults and the prices of its models. Pure.
 *
 * @param defaultTokens see {@link MeasuredBudget}
 */
record RequestBudget(TaskRequest request, long defaultTokens) {
    /** The limits while the prices are not known, as in a dry run. */
    TaskBudget withoutPrices() {
        var given = request.model();
        return new TaskBudget(given.tokens() == null && given.maxCost() == null ? (Long) defaultTokens : given.tokens(),
                null,
                given.maxCost());
    }

    /**
     * Where every model is free, no cost would ever stop the task, so the default in tokens stays. Beside a paid model, a free one is bounded by its
     * turns. Throws Invalid if {@code --max-cost} cannot be kept.
     */
    TaskBudget with(ModelPrices prices) {
        var given = request.model();
        Usage.require(given.maxCost() == null || prices.unpriced().isEmpty() || !given.given(),
                "--max-cost needs the price of " + String.join(" and ", prices.unpriced()) + "; " + fix(prices)
                        + ", or limit the task with --tokens instead");
        boolean limitsSpending = prices.paid() > 0 && prices.unpriced().isEmpty();
        var cost = given.maxCost() == null && given.tokens() == null && limitsSpending && prices.inDollars()
                ? request.defaultCost()
                : given.maxCost();
        return new TaskBudget(
                given.tokens() == null && (cost == null || !limitsSpending) ? (Long) defaultTokens : given.tokens(),
                null,
                cost);
    }

    /** The limit of that budget which is a default, and which therefore grows with the parts of a divided failure. */
    static OptionalInt growing(TaskRequest request, TaskBudget budget) {
        var given = request.model();
        if (!request.vote().inTurn()) {
            return OptionalInt.empty();
        } else if (given.maxCost() == null && budget.cost() != null) {
            return OptionalInt.of(budget.cost().intValueExact());
        }
        return given.tokens() == null && budget.tokens() != null
                ? OptionalInt.of(Math.toIntExact(budget.tokens()))
                : OptionalInt.empty();
    }

    private static String fix(ModelPrices prices) {
        return prices.inDollars()
                ? "set it with: swarm llm use --keep-default MODEL --price INPUT,OUTPUT"
                : "add it to the SwarmCluster's other llm.prices";
    }

    /** The line that a job prints at its start. */
    static String describe(TaskBudget budget, ModelPrices prices) {
        var limits = new ArrayList<String>();
        var options = new ArrayList<String>();
        if (budget.cost() != null) {
            limits.add(Costs.amount(budget.cost(), prices.inDollars() ? CostBasis.DOLLARS : null));
            options.add("--max-cost");
        }
        if (budget.tokens() != null) {
            limits.add(String.format(Locale.ROOT, "%,d tokens", budget.tokens()));
            options.add("--tokens");
        }
        return "budget: " + String.join(" and ", limits) + "; " + String.join(" and ", options)
                + (options.size() == 1 ? " changes it" : " change it");
    }
}
