package io.claudeflow.swarm.neural.training;

import io.claudeflow.swarm.mesh.neural.Tensor;
import java.util.List;

/** Fits the weights of a network to the training part of a data set. Blocks. */
public interface Learner {
    /** Weights from ridge regression, for several penalties. */
    List<List<Tensor>> coldStarts(Dataset data);

    /**
     * One pass of gradient descent; the same arguments give the same result.
     *
     * @param state from {@link #coldStarts} or the previous epoch: the weights, and what the optimiser remembers
     * @param epoch from 0
     */
    List<Tensor> epoch(Dataset data, List<Tensor> state, int epoch);

    /** The network with these weights, as an ONNX file. */
    byte[] export(Dataset data, List<Tensor> state);

    Statistics statistics(Dataset data, Dataset.Part part);

    /** Ridge regression as an ONNX file, with the penalty that has the least validation error. */
    byte[] regression(Statistics training, Statistics validation, boolean centred);
}
