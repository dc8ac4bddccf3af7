package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a model gateway and the hive-mind's leader tell each other about single calls of models. See {@link HivemindCommand.ExchangeCalls}. */
public final class ModelCalls {
    private ModelCalls() {}

    /**
     * A step wants to call a model.
     *
     * @param since when the call reached the gateway, in milliseconds since 1970; among equal priorities the earliest goes first
     * @param hold how long the provider wants no requests, after it has refused this one
     * @param estimate the most tokens that it is expected to use, which count until its end; 0: it costs nothing
     * @param slots the most calls that the provider serves at once; 0: no limit
     * @param quote its cost, which counts for as long as its tokens
     */
    public record Request(long id, StepKey step, String agent, String provider, long since, Duration hold,
            long estimate, int slots, CallQuote quote) {}

    /**
     * An admitted call has ended. Its usage is added to that of its task, and of the swarm in that {@link SwarmBudget#period}.
     *
     * @param step the path of the step that has made the call
     * @param overloaded whether the provider has refused the call for its rate limit or its load
     * @param basis that of the cost; null: {@link CostBasis#NONE}
     */
    public record End(long id, String taskUid, String step, TokenUsage usage, long period, @Nullable String model,
            @Nullable BigDecimal cost, boolean overloaded, @Nullable CostBasis basis) {}

    /**
     * What a leader has to know about a gateway's earlier exchanges, if it has missed any of them.
     *
     * @param inFlight the admitted calls whose usage may not be in the ledger yet
     * @param recent its calls of the last minute if the rate is limited
     */
    public record Summary(List<Request> inFlight, List<Recent> recent) {
        public Summary {
            inFlight = List.copyOf(inFlight);
            recent = List.copyOf(recent);
        }
    }

    /** The calls that were admitted within one second. */
    public record Recent(String provider, long secondsAgo, long calls) {}

    /**
     * The call may go ahead.
     *
     * @param outputLimit the tokens to which the gateway has to limit the answer, because the budget has no room for a longer one; 0: no limit
     */
    public record Grant(long id, HivemindReply.CallAdmitted budget, long outputLimit) {}

    /** The call may not be made: BudgetSpent, or Forbidden if its agent does not hold the step. */
    public record Refusal(long id, ErrorCode code, String message) {}
}
