package io.claudeflow.swarm.gateway;

import io.claudeflow.swarm.gateway.port.GatewayMetrics;
import io.claudeflow.swarm.kit.metrics.Family;
import io.claudeflow.swarm.kit.metrics.Metrics;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.util.List;

/** The gateway's metrics. */
final class ModelGatewayMetrics implements GatewayMetrics {
    private static final Family TOKENS = Family.counter("swarm_llm_tokens_total", "tokens",
            "Tokens of language models, by the types input, cached and output. Input includes the cached ones.",
            "model", "type");
    private static final Family CALLS = Family.histogram("swarm_llm_call_duration_seconds", "seconds",
            "From the arrival of a call of a language model at the gateway to the end of its answer.", Family.DURATIONS,
            "model", "status");
    private static final Family WAITS = Family.histogram("swarm_llm_wait_duration_seconds", "seconds",
            "The time that a request to a provider has waited for the hive-mind and the rate limit.", Family.DURATIONS);
    private static final Family TOOLS = Family.counter("swarm_llm_tool_calls_total", "calls",
            "Calls of the tools of MCP servers: Succeeded, Failed, or the code with which the gateway refused them.",
            "server", "tool", "result");
    static final List<Family> FAMILIES = List.of(TOKENS, CALLS, WAITS, TOOLS);

    private final Metrics metrics = new Metrics(FAMILIES);

    Metrics metrics() {
        return metrics;
    }

    @Override
    public void modelCalled(String model, int status, TokenUsage usage, long nanos) {
        metrics.observe(CALLS, nanos / 1e9, model, String.valueOf(status));
        metrics.add(TOKENS, usage.input(), model, "input");
        metrics.add(TOKENS, usage.cached(), model, "cached");
        metrics.add(TOKENS, usage.output(), model, "output");
    }

    @Override
    public void admitted(long nanos) {
        metrics.observe(WAITS, nanos / 1e9);
    }

    @Override
    public void toolCalled(String server, String tool, String result) {
        metrics.add(TOOLS, 1, server, tool, result);
    }
}
