package io.claudeflow.swarm.neural.training;

import io.claudeflow.swarm.mesh.neural.Tensor;
import java.util.List;

/**
 * All that a training needs to go on.
 *
 * @param epochs how many are done
 * @param state of the learner
 * @param best the ONNX file with the least validation error so far
 */
public record Checkpoint(int epochs, List<Tensor> state, byte[] best, double validationError) {}
