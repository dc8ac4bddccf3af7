package io.claudeflow.swarm.jobs.repository;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.mesh.llm.Costs;
import io.claudeflow.swarm.mesh.llm.DefaultBudget;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Optional;

/** Says what the tasks of a template may spend together, because its budget applies to each of them. Pure. */
public final class Spending {
    private Spending() {}

    /** Empty for any other task, and for scripts without a budget. */
    public static Optional<String> of(KubeObject template, KubeObject swarm) {
        var spec = template.json().path("spec");
        var each = limits(spec.path("budget"), 1);
        if (!Templates.hasRepositories(template)
                || each.isEmpty() && !spec.findValuesAsText("executor").contains("llm")) {
            return Optional.empty();
        }
        var limit = swarm.json().at("/spec/budget/tokens");
        var ofSwarm = limit.isNumber()
                ? " The budget of the whole swarm is " + tokens(limit.bigIntegerValue()) + "."
                : "";
        if (each.isEmpty()) {
            return Optional.of("Each repository has the default budget of "
                    + tokens(BigInteger.valueOf(DefaultBudget.PER_CONVERSATION))
                    + " for each candidate or subtask; --max-cost or --tokens changes it." + ofSwarm);
        }
        if (Templates.watchesIssues(template)) {
            return Optional.of("Each issue may spend " + each + "."
                    + (limit.isNumber()
                            ? ofSwarm
                            : " Nothing limits the sum, because the SwarmCluster has no spec.budget."));
        }
        int count = spec.at("/repositories/urls").size();
        return Optional.of("Each repository may spend " + each
                + (count == 1
                        ? "."
                        : ", and all " + count + " together "
                                + limits(spec.path("budget"), count) + ".")
                + ofSwarm);
    }

    /** The limits of so many tasks together. The budget names no currency. */
    private static String limits(JsonNode budget, int tasks) {
        var limits = new ArrayList<String>();
        if (budget.path("tokens").isNumber()) {
            limits.add(tokens(budget.path("tokens").bigIntegerValue().multiply(BigInteger.valueOf(tasks))));
        }
        if (budget.path("cost").isNumber()) {
            limits.add("an amount of "
                    + Costs.amount(budget.path("cost").decimalValue().multiply(BigDecimal.valueOf(tasks)), null));
        }
        return String.join(" or ", limits);
    }

    private static String tokens(BigInteger number) {
        return String.format(Locale.ROOT, "%,d tokens", number);
    }
}
