package io.claudeflow.swarm.mesh.autoscaler;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How many agents there should be, and why.
 *
 * @param limit what has kept {@code desired} from being the largest proposal
 * @param message all that in a sentence
 */
public record ScalingDecision(int size, int ready, Fleet.@Nullable Budget budget, List<Proposal> proposals,
        @Nullable Forecast forecast, Limit limit, int desired, String message) {
    /**
     * @param agents null: the metric is missing
     * @param detail its value and target, or why it is missing
     */
    public record Proposal(String metric, @Nullable Integer agents, String detail) {}

    /**
     * Of the most steps at a time within the horizon.
     *
     * @param low the quantile 0.3
     * @param high the quantile that agents are ordered for
     * @param errors the recent pinball loss of each source
     * @param startSeconds from the order of an agent until it is connected
     */
    public record Forecast(String source, int horizonSeconds, double low, double median, double high,
            Map<String, Double> errors, double startSeconds) {}

    public enum Limit {
        NONE(""), //
        METRIC_MISSING("the swarm does not shrink while a metric is missing"), //
        BUDGET("monthlyBudget allows no more"), //
        STABILIZATION("the stabilization window has not passed"), //
        RATE("behavior allows no faster change"), //
        MANUAL("the size was set by hand"), //
        MIN_AGENTS("minAgents allows no fewer"), //
        MAX_AGENTS("maxAgents allows no more"), //
        NO_WORK("a further agent would get no work"), //
        PROVIDER("calls of the language model already wait for a rate limit or a budget");

        private final String words;

        Limit(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
    }
}
