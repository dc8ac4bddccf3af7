package io.claudeflow.swarm.jobs.extract.parts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.jobs.submit.ModelRequest;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Shares the budget of a table among its tasks. What the ended tasks have spent and the running tasks may spend never exceeds the total. Pure.
 *
 * @param total the budget of the table. The tasks get only the kinds of limits that this budget has
 */
public record TableBudget(TaskBudget total) {
    private static final int COST_DIGITS = 6;
    /** A part that has used this much of its share gets the rest of the budget before the next part does. */
    private static final BigDecimal NEARLY = new BigDecimal("0.7");

    /** The budget without what these tasks have spent or may still spend. */
    TableBudget without(Collection<KubeObject> tasks) {
        var rest = total;
        for (var task : tasks) {
            var spent = spent(task);
            var held = TaskEnd.of(task).isPresent() ? spent : combine(spent, limits(task).over(spent), BigDecimal::max);
            rest = combine(rest, held, BigDecimal::subtract);
        }
        return new TableBudget(rest);
    }

    /** Whether a task that has spent this much could make another call. */
    boolean exceeds(TaskBudget spent) {
        var rest = combine(total, spent, BigDecimal::subtract);
        return (rest.tokens() == null || rest.tokens() > 0) && (rest.cost() == null || rest.cost().signum() > 0);
    }

    /** The limits of a task that has spent this much, and gets that fraction of the rest. */
    TaskBudget share(TaskBudget spent, double fraction) {
        return combine(total, spent,
                (all, own) -> own.add(all.subtract(own).max(BigDecimal.ZERO).multiply(BigDecimal.valueOf(fraction))));
    }

    /** @param task null: it does not exist yet */
    static TaskBudget spent(@Nullable KubeObject task) {
        var usage = task == null ? MissingNode.getInstance() : task.json().at("/status/usage");
        // The sum is missing if a model has no price.
        var cost = usage.path("cost").isNumber()
                ? usage.path("cost").decimalValue()
                : usage.path("models")
                        .valueStream()
                        .map(model -> model.path("cost").decimalValue())
                        .reduce(BigDecimal.ZERO, BigDecimal::add);
        return new TaskBudget(usage.path("inputTokens").asLong() + usage.path("outputTokens").asLong(), null, cost);
    }

    static TaskBudget limits(KubeObject task) {
        return read(task.json().at("/spec/budget"));
    }

    public static TaskBudget read(JsonNode budget) {
        return new TaskBudget(budget.path("tokens").isNumber() ? Long.valueOf(budget.path("tokens").asLong()) : null,
                null,
                budget.path("cost").isNumber() ? budget.path("cost").decimalValue() : null);
    }

    static ObjectNode json(TaskBudget budget) {
        return JsonNodeFactory.instance.objectNode()
                .put("tokens", budget.tokens())
                .put("cost", budget.cost())
                .removeNulls();
    }

    /** Whether the task has spent its own share. */
    public static boolean isSpent(KubeObject task) {
        return !new TableBudget(limits(task)).exceeds(spent(task));
    }

    static boolean isNearlySpent(KubeObject task) {
        var limits = limits(task);
        return !new TableBudget(combine(limits, limits, (limit, _) -> limit.multiply(NEARLY))).exceeds(spent(task));
    }

    /** Combines the limits that both budgets have. The result is rounded up, so that a share of a remainder is never zero. */
    private static TaskBudget combine(TaskBudget one, TaskBudget other, BinaryOperator<BigDecimal> how) {
        return new TaskBudget(
                one.tokens() == null || other.tokens() == null
                        ? null
                        : Long.valueOf(how.apply(BigDecimal.valueOf(one.tokens()), BigDecimal.valueOf(other.tokens()))
                                .setScale(0, RoundingMode.CEILING)
                                .longValue()),
                null,
                one.cost() == null || other.cost() == null
                        ? null
                        : how.apply(one.cost(), other.cost()).setScale(COST_DIGITS, RoundingMode.CEILING));
    }

    /** Divides the unspent part of a budget equally among the tasks that still run, and returns these tasks. */
    static List<KubeObject> shareAmong(KubeApi api, TaskBudget total, List<KubeObject> tasks) {
        var running = tasks.stream().filter(task -> TaskEnd.of(task).isEmpty()).toList();
        var rest = new TableBudget(total).without(tasks.stream().filter(task -> TaskEnd.of(task).isPresent()).toList());
        var changed = new ArrayList<KubeObject>();
        for (var task : running) {
            var share = rest.without(changed).share(TableBudget.spent(task), 1.0 / (running.size() - changed.size()));
            var patch = JsonNodeFactory.instance.objectNode();
            patch.withObject("/spec/budget")
                    .put("tokens", share.tokens() == null ? null : (Long) Math.max(1, share.tokens()))
                    .put("cost", share.cost() == null ? null : share.cost().max(ModelRequest.LEAST_COST));
            changed.add(api.patch(TaskPaths.of(task), patch));
        }
        return changed;
    }
}
