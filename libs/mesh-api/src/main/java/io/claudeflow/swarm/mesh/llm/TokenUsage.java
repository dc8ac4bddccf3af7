package io.claudeflow.swarm.mesh.llm;

/**
 * What calls of language models have used.
 *
 * @param input including the cached tokens
 */
public record TokenUsage(long calls, long input, long cached, long output) {
    public static final TokenUsage NONE = new TokenUsage(0, 0, 0, 0);

    /** The tokens that count towards budgets. */
    public long tokens() {
        return input + output;
    }

    public TokenUsage plus(TokenUsage other) {
        return new TokenUsage(calls + other.calls, input + other.input, cached + other.cached, output + other.output);
    }
}
