package io.claudeflow.swarm.neural.inference;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.model.Signature;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A model that maps rows of numbers to rows of numbers.
 *
 * @param model blocks until it has the outputs
 */
public record Predictor(Signature signature, UnaryOperator<List<Tensor>> model) {
    public int inputs() {
        return signature.inputs().getFirst().width();
    }

    public int outputs() {
        return signature.outputs().getFirst().width();
    }

    /** Takes and returns one row after the other. Throws InferenceFailed unless the result is complete and finite. */
    public float[] predict(float[] rows) {
        int count = rows.length / inputs();
        var result = model.apply(List.of(Tensor.of(signature.inputs().getFirst().name(), rows, count, inputs())))
                .getFirst()
                .floats();
        boolean sound = result.length == count * outputs();
        for (float value : result) {
            sound &= Float.isFinite(value);
        }
        if (!sound) {
            throw new SwarmException(NeuralCodes.INFERENCE_FAILED,
                    "the model does not give " + outputs() + " finite numbers for each row");
        }
        return result;
    }
}
