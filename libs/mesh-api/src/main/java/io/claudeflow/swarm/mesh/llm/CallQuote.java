package io.claudeflow.swarm.mesh.llm;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * What a call of a model is expected to cost at most.
 *
 * @param model as in {@link ModelUsage}
 * @param cost null: the model has no price
 * @param currency as in {@link CostBasis}; without a price, the one in which the swarm counts
 * @param output the part of the cost that is for the answer
 */
public record CallQuote(String model, @Nullable BigDecimal cost, @Nullable String currency, Output output) {
    /**
     * What is known about the length of an answer, in tokens.
     *
     * @param quoted the length that the quote assumes
     * @param most the request's own limit, or a length that hardly any answer exceeds
     * @param leastLimit the lowest limit that the leader may set for the answer. The gateway asks again if the answer reaches the leader's limit, and
     *        then names a higher one here. 0: the request cannot be sent twice, so it gets no limit
     * @param price of one token
     */
    public record Output(long quoted, long most, long leastLimit, double price) {
        public static final Output NONE = new Output(0, 0, 0, 0);
        /** The lowest limit that all providers accept. */
        public static final long LOWEST_LIMIT = 16;

        /** Whether an earlier answer to the request has reached the leader's limit. */
        public boolean wasCut() {
            return leastLimit > LOWEST_LIMIT;
        }
    }

    /** Whether the call may wait for minutes in the provider's queue, however few calls the swarm makes. */
    public boolean inFlexTier() {
        return model.endsWith(ModelUsage.FLEX);
    }
}
