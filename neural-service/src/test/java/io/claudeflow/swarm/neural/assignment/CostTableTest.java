package io.claudeflow.swarm.neural.assignment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.mesh.hivemind.StepDuration;
import io.claudeflow.swarm.mesh.neural.DataType;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.inference.Predictor;
import io.claudeflow.swarm.neural.model.Signature;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CostTableTest {
    private static final Signature SIGNATURE = new Signature(
            List.of(new Signature.TensorSpec("x", DataType.FP32, List.of(-1L, 256L))),
            List.of(new Signature.TensorSpec("y", DataType.FP32, List.of(-1L, 1L))));

    @ParameterizedTest
    @CsvSource({"1, 3, true", "1, 1, false", "3, 1, false"})
    void aModelThatPrefersAdaIsUsedOnlyWhileAdaIsFaster(double ada, double bob, boolean used) {
        var random = new Random(1);
        var steps = IntStream.range(0, 40)
                .mapToObj(n -> new StepDuration("k", n % 2 == 0 ? "ada" : "bob", "", 0,
                        (n % 2 == 0 ? ada : bob) * Math.exp(random.nextGaussian() / 3)))
                .toList();
        var preferred = CostFeatures.of(CostTable.task(steps.getFirst()), new NeuralCommand.Agent("ada", "", 0));
        var model = new Predictor(SIGNATURE, inputs -> List
                .of(Tensor.of("y", new float[]{Arrays.equals(preferred, inputs.getFirst().floats()) ? 0 : 1}, 1, 1)));

        assertEquals(used ? Map.of("k", Map.of("ada", 1f, "bob", (float) Math.E)) : Map.of(),
                CostTable.of(model, steps, steps));
    }
}
