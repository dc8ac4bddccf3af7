package io.claudeflow.swarm.neural.adapter.onnx;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.training.Dataset;
import io.claudeflow.swarm.neural.training.SeriesDataset;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResidualNetworkTest {
    private final ResidualNetwork network = new ResidualNetwork(new OnnxEngine());
    /** One batch, so that an epoch is one step. */
    private final Dataset data = new SeriesDataset(List.of(new Random(1).doubles(100).toArray()), 3, 1);

    /** Adam's first moment shows the gradient that the graph has computed. */
    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void theGraphsGradientIsThatOfFiniteDifferences(int layer) {
        var before = network.epoch(data, network.coldStarts(data).getFirst(), 0);
        var moment = network.epoch(data, before, 1).get(layer + 1).floats();
        var weights = before.stream()
                .map(Tensor::floats)
                .map(floats -> IntStream.range(0, floats.length).mapToDouble(at -> floats[at]).toArray())
                .toList();
        double loss = loss(weights);
        for (int at = 0; at < moment.length; at += 7) {
            weights.get(layer)[at] += 1e-7;
            double gradient = (loss(weights) - loss) / 1e-7;
            weights.get(layer)[at] -= 1e-7;
            assertEquals(gradient, (moment[at] - 0.9 * weights.get(layer + 1)[at]) / 0.1,
                    2e-5 + Math.abs(gradient) / 1_000);
        }
    }

    private double loss(List<double[]> weights) {
        int hidden = weights.get(4).length;
        double loss = 0;
        for (var sample : data.samples(Dataset.Part.TRAINING)) {
            var input = sample.input(3);
            double mean = (input[0] + input[1] + input[2]) / 3.0;
            var x = IntStream.range(0, 3).mapToDouble(at -> (input[at] - mean) / sample.scale()).toArray();
            double y = IntStream.range(0, 3).mapToDouble(at -> x[at] * weights.getFirst()[at]).sum()
                    + IntStream.range(0, hidden)
                            .mapToDouble(unit -> weights.get(4)[unit] * Math.max(0,
                                    IntStream.range(0, 3)
                                            .mapToDouble(at -> x[at] * weights.get(1)[at * hidden + unit])
                                            .sum()))
                            .sum();
            loss += Math.pow(y - (sample.target()[0] - mean) / sample.scale(), 2) / 2;
        }
        return loss;
    }
}
