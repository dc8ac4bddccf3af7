package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.mesh.gateway.FlexTier;
import io.claudeflow.swarm.mesh.gateway.GatewayConfig;
import io.claudeflow.swarm.mesh.gateway.Prices;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.math.BigDecimal;
import java.time.Instant;

/** Prices one call of a model, before it is sent and after it has ended. */
final class CallCost {
    /** The output that is reserved for a request without a limit on it. */
    static final long USUAL_OUTPUT = 4_096;
    private static final int MAX_MODEL_CHARS = 200;

    private final Prices prices;
    private final GatewayConfig.Provider provider;
    private final ModelRequest request;
    private final FlexCall flex;
    /** The model's name in the usage, without its tier. */
    private final String name;

    CallCost(Prices prices, Providers.Target target, ModelRequest request, FlexCall flex) {
        this.prices = prices;
        this.request = request;
        this.flex = flex;
        provider = target.provider().config();
        var model = request.model();
        name = (model.isEmpty() ? "(unnamed)" : model.substring(0, Math.min(MAX_MODEL_CHARS, model.length())))
                + (target.fallback() ? " (" + target.provider().host() + ")" : "");
    }

    /**
     * It assumes that nothing is read from the cache.
     *
     * @param leastLimit see {@link CallQuote.Output#leastLimit}
     */
    CallQuote quote(long inputTokens, long leastLimit, Instant now) {
        var label = label(request.flex());
        var currency = prices.inDollars() ? CostBasis.DOLLARS : null;
        if (!request.generates()) {
            return new CallQuote(label, BigDecimal.ZERO, currency, CallQuote.Output.NONE);
        }
        long usual = request.maxOutput() > 0 ? request.maxOutput() : USUAL_OUTPUT;
        // If the provider refuses limits, only the longest possible answer is a bound for the cost.
        boolean refusesLimit = request.output().limitable() && leastLimit == 0;
        var most = new TokenUsage(1, inputTokens, 0, refusesLimit ? request.output().most() : usual);
        return prices.find(provider, request.model(), inputTokens, now)
                .map(known -> price(known, request.flex()))
                .map(price -> new CallQuote(label, price.of(most, 0).max(price.of(most, inputTokens)), currency,
                        new CallQuote.Output(most.output(), request.output().most(), leastLimit,
                                price.output().doubleValue() / 1e6)))
                .orElseGet(() -> new CallQuote(label, null, currency, CallQuote.Output.NONE));
    }

    /**
     * A cost that the provider has reported comes before any price.
     *
     * @param charged whether the provider has worked on the request
     */
    ModelUsage charge(boolean charged, UsageMeter meter, Instant now) {
        if (!charged || !request.generates()) {
            return new ModelUsage(label(request.flex()), TokenUsage.NONE, null, CostBasis.NONE);
        }
        boolean discounted = flex.isDiscounted(meter);
        var label = label(discounted);
        var used = meter.usage();
        var reported = meter.reportedCost();
        if (reported != null && prices.inDollars()) {
            return new ModelUsage(label, used, reported, CostBasis.EXACT_DOLLARS);
        }
        return prices.find(provider, request.model(), used.input(), now)
                .map(known -> new ModelUsage(label, used, price(known, discounted).of(used, meter.cacheWrites()),
                        known.basis().withEstimatedTokens(meter.isEstimate() && !known.isFree())))
                .orElse(new ModelUsage(label, used, null, CostBasis.NONE));
    }

    private GatewayConfig.Price price(Prices.Known known, boolean discounted) {
        return discounted ? FlexTier.price(known.price(), request.model()) : known.price();
    }

    private String label(boolean discounted) {
        return request.flex() ? name + (discounted ? ModelUsage.FLEX : ModelUsage.FULL_PRICE) : name;
    }
}
