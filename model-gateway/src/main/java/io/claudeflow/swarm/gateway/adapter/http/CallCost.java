package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.mesh.gateway.GatewayConfig;
import io.claudeflow.swarm.mesh.gateway.Prices;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.math.BigDecimal;
import java.time.Instant;

/**
 * Prices one call of a model, before it is sent and after it has ended.
 *
 * @param label the model's name in the usage
 */
record CallCost(Prices prices, GatewayConfig.Provider provider, ModelRequest request, String label) {
    /** The output that is reserved for a request without a limit on it. */
    private static final long USUAL_OUTPUT = 4_096;

    /** It assumes that nothing is read from the cache. */
    CallQuote quote(long inputTokens, Instant now) {
        var most = new TokenUsage(1, inputTokens, 0, request.maxOutput() > 0 ? request.maxOutput() : USUAL_OUTPUT);
        var cost = request.generates()
                ? prices.find(provider, request.model(), inputTokens, now)
                        .map(known -> known.price().of(most, 0).max(known.price().of(most, inputTokens)))
                        .orElse(null)
                : BigDecimal.ZERO;
        return new CallQuote(label, cost, prices.inDollars() ? CostBasis.DOLLARS : null);
    }

    /** A cost that the provider has reported comes before any price. */
    ModelUsage charge(UsageMeter meter, Instant now) {
        var used = meter.usage();
        var reported = meter.reportedCost();
        if (reported != null && prices.inDollars()) {
            return new ModelUsage(label, used, reported, CostBasis.EXACT_DOLLARS);
        }
        return prices.find(provider, request.model(), used.input(), now)
                .map(known -> new ModelUsage(label, used, known.price().of(used, meter.cacheWrites()),
                        known.basis().withEstimatedTokens(meter.isEstimate() && !known.isFree())))
                .orElse(new ModelUsage(label, used, null, CostBasis.NONE));
    }
}
