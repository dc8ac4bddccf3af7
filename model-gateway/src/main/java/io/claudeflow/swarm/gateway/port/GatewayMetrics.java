package io.claudeflow.swarm.gateway.port;

import io.claudeflow.swarm.mesh.llm.TokenUsage;

/** Counts what the model gateway does. */
public interface GatewayMetrics {
    /** @param status the HTTP status that the caller got */
    void modelCalled(String model, int status, TokenUsage usage, long nanos);

    /** A call has waited this long for the rate limit. */
    void admitted(long nanos);

    /** @param result {@code Succeeded}, {@code Failed} or an error code */
    void toolCalled(String server, String tool, String result);
}
