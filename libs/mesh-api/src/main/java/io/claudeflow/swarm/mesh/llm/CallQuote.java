package io.claudeflow.swarm.mesh.llm;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * What a call of a model is expected to cost at most.
 *
 * @param model as in {@link ModelUsage}
 * @param cost null: the model has no price
 * @param currency as in {@link CostBasis}; without a price, the one in which the swarm counts
 */
public record CallQuote(String model, @Nullable BigDecimal cost, @Nullable String currency) {
    /** Whether the call may wait for minutes in the provider's queue, however few calls the swarm makes. */
    public boolean inFlexTier() {
        return model.endsWith(ModelUsage.FLEX);
    }
}
