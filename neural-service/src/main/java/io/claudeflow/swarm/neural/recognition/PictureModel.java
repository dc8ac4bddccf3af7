package io.claudeflow.swarm.neural.recognition;

import io.claudeflow.swarm.mesh.neural.Tensor;
import java.util.function.UnaryOperator;

/**
 * A model that takes one colour picture and has one output.
 *
 * @param input the name of the model's input
 */
record PictureModel(String input, UnaryOperator<Tensor> inference) {
    /** Runs the model on grey values, row by row, which are normalised with the mean and the deviation of each of the three colours. */
    Tensor run(float[] grey, int columns, float[] mean, float[] deviation) {
        var values = new float[3 * grey.length];
        for (int colour = 0; colour < 3; colour++) {
            for (int at = 0; at < grey.length; at++) {
                values[colour * grey.length + at] = (grey[at] - mean[colour]) / deviation[colour];
            }
        }
        return inference.apply(Tensor.of(input, values, 1, 3, grey.length / columns, columns));
    }
}
