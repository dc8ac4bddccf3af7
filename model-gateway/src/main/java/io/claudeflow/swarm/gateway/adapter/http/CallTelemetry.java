package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.kit.trace.Span;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the span, the metrics and the audit line of one call of a model. The call begins when this object is created. */
final class CallTelemetry {
    private static final Logger LOG = LoggerFactory.getLogger(ModelCall.class);

    private final ModelCall.Parts parts;
    private final GatewayCaller caller;
    private final ModelRequest request;
    private final Span span;
    private final long startNanos = System.nanoTime();

    CallTelemetry(ModelCall.Parts parts, GatewayCaller caller, ModelRequest request) {
        this.parts = parts;
        this.caller = caller;
        this.request = request;
        var operation = request.embeds() ? "embeddings" : "chat";
        span = parts.tracer()
                .start(operation + " " + request.model(), caller.trace(),
                        Map.of("gen_ai.operation.name", operation, "gen_ai.request.model", request.model(),
                                "gen_ai.provider.name",
                                request.api() == ModelApi.MESSAGES ? "anthropic" : "openai", "swarm.agent",
                                caller.agent()));
    }

    void end(String task, TokenUsage usage, int status) {
        parts.metrics().modelCalled(request.model(), status, usage, System.nanoTime() - startNanos);
        caller.audit(LOG, request.sha256())
                .addKeyValue("task", task)
                .addKeyValue("model", request.model())
                .addKeyValue("status", status)
                .addKeyValue("inputTokens", usage.input())
                .addKeyValue("outputTokens", usage.output())
                .log("model called");
        span.set("gen_ai.usage.input_tokens", usage.input());
        span.set("gen_ai.usage.cache_read.input_tokens", usage.cached());
        span.set("gen_ai.usage.output_tokens", usage.output());
        if (status / 100 == 2) {
            span.end();
        } else {
            span.fail("status " + status);
        }
    }
}
