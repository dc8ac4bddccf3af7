package io.claudeflow.swarm.neural.port;

import io.claudeflow.swarm.kit.error.ErrorCode;

/** Counts inferences. Does not block. */
public interface InferenceMetrics {
    void inferred(String model, int version, long nanos);

    void failed(String model, ErrorCode code);
}
