package io.claudeflow.swarm.mesh.neural;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Answers of the neural service. Each result names the model and version that computed it. */
public sealed interface NeuralReply {
    /** The state of all models, by name. */
    record Models(Map<String, ModelStatus> models) implements NeuralReply {}

    /**
     * @param problem name, path and cause if it has failed; else empty
     * @param budgetSpent whether the problem is that the swarm's budget for language models is spent
     */
    record ModelStatus(ModelState state, String problem, boolean budgetSpent) {
        public ModelStatus(ModelState state, String problem) {
            this(state, problem, false);
        }
    }

    enum ModelState {
        /** A built-in model that is fetched when it is first used. */
        ON_DEMAND,
        LOADING,
        READY,
        FAILED
    }

    record Inference(String model, int version, List<Tensor> outputs) implements NeuralReply {}

    /**
     * @param trend the change per step
     * @param season its length in steps; null: there is none
     * @param changePoints the indexes at which level or trend change
     */
    record Patterns(String model, int version, List<Anomaly> anomalies, double trend, @Nullable Integer season,
            List<Integer> changePoints) implements NeuralReply {}

    /** @param score from 0.5, barely unusual, to 1 */
    record Anomaly(int index, double value, double expected, double score) {}

    /**
     * @param quantiles for each requested level, one value per step
     * @param method the method with the largest weight
     * @param weights the share of each method in the median
     * @param season its length in steps; null if there is none
     */
    record Quantiles(String model, int version, Map<Double, float[]> quantiles, String method,
            Map<String, Double> weights, @Nullable Integer season) implements NeuralReply {}

    /** @param assignments by agent, and in the order in which it should do them */
    record Plan(String model, int version, List<Assignment> assignments) implements NeuralReply {}

    /** @param seconds how long the task is expected to take there */
    record Assignment(String task, String agent, float seconds) {}

    /**
     * @param digest of the model: only vectors with the same one can be compared
     * @param vectors one per text, of length 1
     */
    record Embeddings(String model, String digest, List<float[]> vectors, int tokens) implements NeuralReply {}

    /** @param scores one per text, from 0 to 1 */
    record Relevance(String model, int version, List<Float> scores) implements NeuralReply {}
}
