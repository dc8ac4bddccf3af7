package io.claudeflow.swarm.mesh.neural;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests to the neural service; all may be repeated. A {@code model} of null is the first one of the right type. They fail with Invalid,
 * NotFound, ModelNotLoaded, InferenceFailed, Exhausted or DeadlineExceeded; docs/reference/onnx-models.md has the limits.
 */
public sealed interface NeuralCommand {
    /** Replaces the list of wanted models. Answer: Models. */
    record DeclareModels(List<DeclaredModel> models) implements NeuralCommand {}

    /**
     * Runs any model. Answer: Inference.
     *
     * @param version null: the one that serves
     * @param outputs their names; empty: all
     */
    record Infer(String model, @Nullable String version, List<Tensor> inputs,
            List<String> outputs) implements NeuralCommand {}

    /**
     * Finds anomalies, trend, season and change points. Answer: Patterns.
     *
     * @param sensitivity from 0.1 to 10; with 2, half the deviation is an anomaly. Null means 1
     */
    record FindPatterns(@Nullable String model, Series series, @Nullable Double sensitivity) implements NeuralCommand {}

    /**
     * Forecasts the next {@code horizon} values. Answer: Quantiles.
     *
     * @param season its length in steps; null to have it detected
     */
    record Forecast(@Nullable String model, Series series, int horizon, double[] quantiles,
            @Nullable Integer season) implements NeuralCommand {}

    /** Plans which agent does which tasks. Answer: Plan. */
    record Assign(@Nullable String model, List<Task> tasks, List<Agent> agents) implements NeuralCommand {}

    /** Turns texts into vectors. Answer: Embeddings. */
    record Embed(@Nullable String model, List<String> input) implements NeuralCommand {}

    /** Compares a query with each text, token by token: more exact than their vectors, but nothing of it can be kept. Answer: Relevance. */
    record Rerank(@Nullable String model, String query, List<String> input) implements NeuralCommand {}

    /** Values at equal intervals, the oldest first. */
    sealed interface Series {
        record Values(double[] values) implements Series {}

        /** The swarm's own {@code queued}, {@code running} or {@code agents}. */
        record Metric(String name) implements Series {}
    }

    /** @param size its amount of work, relative to others of its type */
    record Task(String name, String type, double size) {}

    /** @param load the number of other tasks that it runs meanwhile */
    record Agent(String name, String type, double load) {}

    /** A command and the SwarmCluster that it is meant for. */
    record Request(String clusterUid, NeuralCommand command) {}
}
