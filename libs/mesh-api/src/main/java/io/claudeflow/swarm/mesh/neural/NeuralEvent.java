package io.claudeflow.swarm.mesh.neural;

import java.time.Instant;

/** What the neural service publishes. */
public sealed interface NeuralEvent {
    String clusterUid();

    /** The service has started, or a model's state has changed: {@link NeuralCommand.DeclareModels} is due. */
    record ModelsChanged(String clusterUid) implements NeuralEvent {}

    /** One of the swarm's own metrics had an unusual value at that time. */
    record LoadAnomaly(String clusterUid, String metric, Instant at,
            NeuralReply.Anomaly anomaly) implements NeuralEvent {}

    /** Whether the gateway can use the swarm's language models, with the progress or the problem. It is published every few seconds. */
    record ProviderStatus(String clusterUid, NeuralReply.ModelStatus status) implements NeuralEvent {}
}
