package io.claudeflow.swarm.cli.task.repository;

import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.task.client.Templates;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;

/** Says what the tasks of a template may spend together, because its budget applies to each of them. Pure. */
public final class Spending {
    private Spending() {}

    /** Empty for any other task, and for scripts without a budget. */
    public static Optional<String> of(KubeObject template, KubeObject swarm) {
        var spec = template.json().path("spec");
        var each = spec.at("/budget/tokens");
        if (!Templates.hasRepositories(template)
                || !each.isNumber() && !spec.findValuesAsText("executor").contains("llm")) {
            return Optional.empty();
        }
        var limit = swarm.json().at("/spec/budget/tokens");
        var ofSwarm = limit.isNumber()
                ? " The budget of the whole swarm is " + tokens(limit.bigIntegerValue()) + "."
                : "";
        if (!each.isNumber()) {
            return Optional
                    .of("The repositories may spend any number of tokens; --tokens sets a limit for each." + ofSwarm);
        }
        if (Templates.watchesIssues(template)) {
            return Optional.of("Each issue may spend " + tokens(each.bigIntegerValue()) + "."
                    + (limit.isNumber()
                            ? ofSwarm
                            : " Nothing limits the sum, because the SwarmCluster has no spec.budget."));
        }
        int count = spec.at("/repositories/urls").size();
        return Optional.of("Each repository may spend " + tokens(each.bigIntegerValue())
                + (count == 1
                        ? "."
                        : ", and all " + count + " together "
                                + tokens(each.bigIntegerValue().multiply(BigInteger.valueOf(count))) + ".")
                + ofSwarm);
    }

    private static String tokens(BigInteger number) {
        return String.format(Locale.ROOT, "%,d tokens", number);
    }
}
