package io.claudeflow.swarm.jobs.retry;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.TokenUsage;
import io.claudeflow.swarm.client.task.UsageCost;
import io.claudeflow.swarm.mesh.llm.Costs;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Estimates what a task's next run costs, from the calls that the task has made so far. Pure.
 *
 * @param statuses the status of the task, or of each part of a table, from Kubernetes or from the hive-mind
 * @param hasPrompt whether the task is known to have a prompt. A task that has reused all its answers has made no call, but its next run does
 */
public record RerunCost(List<JsonNode> statuses, boolean hasPrompt) {
    private static final String UNKNOWN = "an unknown amount, because this task has made no call to estimate it from";

    public static RerunCost of(List<KubeObject> parts) {
        return new RerunCost(parts.stream().map(part -> part.json().path("status")).toList(),
                parts.getFirst().json().path("spec").findValuesAsText("executor").contains("llm"));
    }

    /** Such as "about $0.80", for running every step again. Empty: the task uses no model. */
    public Optional<String> ofAll() {
        var subtasks = statuses.stream().flatMap(status -> status.path("subtasks").valueStream()).toList();
        boolean isTable = !subtasks.isEmpty()
                && subtasks.stream().allMatch(subtask -> subtask.path("name").asText().equals("each"));
        return isTable
                ? ofItems(subtasks.stream()
                        .mapToLong(each -> Long.parseLong(each.path("done").asText("0").replaceFirst(".*/", "")))
                        .sum())
                : ofCalls((double) calls() / (1 + sum("/rerun")));
    }

    /** The same for so many items of a table. */
    public Optional<String> ofItems(long items) {
        // An attempt that was stopped early has made no call, but an item that is answered needs at least one.
        double callsPerItem = Math.max(1, (double) calls() / Math.max(1, sum("/attempts") - sum("/reuse/reused")));
        return ofCalls(items * callsPerItem);
    }

    private Optional<String> ofCalls(double planned) {
        if (calls() == 0) {
            return Optional.of(UNKNOWN).filter(_ -> hasPrompt);
        }
        // A call that a cancellation has cut off may have no price, so only the other calls count.
        var priced = statuses.stream()
                .map(status -> status.path("usage"))
                .flatMap(usage -> usage.has("cost") ? Stream.of(usage) : usage.path("models").valueStream())
                .filter(usage -> usage.has("cost"))
                .flatMap(usage -> TokenUsage.of(usage).stream())
                .toList();
        long pricedCalls = priced.stream().mapToLong(TokenUsage::calls).sum();
        var cost = priced.stream().map(TokenUsage::cost).reduce(UsageCost::plus).orElse(null);
        if (cost == null || cost.amount() == null || pricedCalls == 0) {
            long tokens = sum("/usage/inputTokens") + sum("/usage/outputTokens");
            return Optional.of("about " + Phrases.grouped(rounded(planned * tokens / calls()).longValue()) + " tokens");
        }
        return Optional.of("about "
                + Costs.amount(rounded(planned * cost.amount().doubleValue() / pricedCalls), cost.basis().currency()));
    }

    private static BigDecimal rounded(double estimate) {
        return new BigDecimal(estimate, new MathContext(2));
    }

    private long calls() {
        return sum("/usage/calls");
    }

    private long sum(String pointer) {
        return statuses.stream().mapToLong(status -> status.at(pointer).asLong()).sum();
    }
}
