package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.OptionalDouble;

/** What the requests of one call have used, and how much of its task's budgets is spent. */
final class CallSpending {
    private static final ModelUsage NOTHING = new ModelUsage("", TokenUsage.NONE, null, CostBasis.NONE);

    private HivemindReply.CallAdmitted budgets = new HivemindReply.CallAdmitted("", 0, 0, null);
    private TokenUsage usage = TokenUsage.NONE;
    /** That of the last request. The budgets already include the earlier ones. */
    private ModelUsage last = NOTHING;

    void admitted(HivemindReply.CallAdmitted admitted) {
        budgets = admitted;
        last = NOTHING;
    }

    void add(ModelUsage used) {
        usage = usage.plus(used.usage());
        last = used;
    }

    /** Empty before the first admission. */
    String task() {
        return budgets.task();
    }

    TokenUsage usage() {
        return usage;
    }

    /** The spent share of the tightest budget, with this call; empty: there is no budget. */
    OptionalDouble share() {
        var money = budgets.cost();
        if (budgets.limit() == 0 && money == null) {
            return OptionalDouble.empty();
        }
        double tokens = budgets.limit() == 0 ? 0 : (double) (budgets.spent() + last.usage().tokens()) / budgets.limit();
        var cost = Objects.requireNonNullElse(last.cost(), BigDecimal.ZERO);
        return OptionalDouble.of(Math.max(tokens,
                money == null ? 0 : money.spent().add(cost).doubleValue() / money.limit().doubleValue()));
    }
}
