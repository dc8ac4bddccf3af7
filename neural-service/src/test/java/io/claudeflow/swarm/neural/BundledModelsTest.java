package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.neural.adapter.onnx.OnnxEngine;
import io.claudeflow.swarm.neural.adapter.onnx.ResidualNetwork;
import io.claudeflow.swarm.neural.inference.Predictor;
import io.claudeflow.swarm.neural.training.Dataset;
import io.claudeflow.swarm.neural.training.OutcomeDataset;
import io.claudeflow.swarm.neural.training.SeriesDataset;
import io.claudeflow.swarm.neural.training.Trainer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The recipes of the bundled models, which learn from generated data only. {@code -Dmodels.write} trains them anew. */
class BundledModelsTest {
    static final Path FOLDER = Path.of("src/main/resources/io/claudeflow/swarm/neural/adapter/download");

    private final OnnxEngine engine = new OnnxEngine();

    @ParameterizedTest
    @ValueSource(strings = {"pattern-v1", "task-predictor-v2", "resource-opt-v1"})
    void onNewDataEachHasLessThanThreeQuartersOfTheErrorOfRepeatingItsLastInput(String name) throws IOException {
        var file = FOLDER.resolve(name + ".onnx");
        if (Boolean.getBoolean("models.write")) {
            var data = data(name, new Random(1), 1_024);
            var trainer = new Trainer(new ResidualNetwork(engine), engine);
            Files.write(file,
                    Stream.iterate(trainer.coldStart(data), before -> trainer.epoch(data, before))
                            .skip(data.centred() ? 20 : 0)
                            .findFirst()
                            .orElseThrow()
                            .best());
        }
        double error = 0;
        double naive = 0;
        try (var session = engine.open(file)) {
            var model = new Predictor(session.signature(), session::run);
            for (var sample : data(name, new Random(2), 32).samples(Dataset.Part.HELD_OUT)) {
                var input = sample.input(model.inputs());
                var predicted = model.predict(input);
                var target = sample.target();
                for (int at = 0; at < target.length; at++) {
                    error += Math.pow((predicted[at] - target[at]) / sample.scale(), 2);
                    naive += Math.pow((input[input.length - 1] - target[at]) / sample.scale(), 2);
                }
            }
        }
        assertTrue(error < 0.75 * naive, error + " against " + naive);
    }

    private static Dataset data(String name, Random random, int size) {
        var series = Stream.generate(() -> series(random)).limit(size);
        return switch (name) {
            case "pattern-v1" -> new SeriesDataset(series.toList(), 48, 12);
            case "task-predictor-v2" -> new SeriesDataset(series.toList(), 192, 48);
            default -> new OutcomeDataset(Stream.generate(() -> outcome(random)).limit(16L * size).toList());
        };
    }

    /** Seasons, a trend, a wandering level with jumps, and noise, each present or not. */
    private static double[] series(Random random) {
        double period = random.nextBoolean()
                ? List.of(6, 7, 12, 24, 30, 60).get(random.nextInt(6))
                : Math.exp(random.nextDouble(1.5, 6));
        double season = random.nextInt(3) * random.nextDouble();
        double overtone = random.nextGaussian() / 2;
        double trend = random.nextInt(2) * random.nextGaussian() / 100;
        double wander = random.nextInt(2) * random.nextDouble(0.3);
        double memory = 1 - Math.exp(-random.nextDouble(1, 7));
        double noise = random.nextDouble(0.02, 0.5);
        double level = 0;
        var values = new double[800];
        for (int at = 0; at < values.length; at++) {
            level = memory * level + wander * random.nextGaussian() * (random.nextInt(200) == 0 ? 10 : 1);
            double phase = 2 * Math.PI * at / period;
            values[at] = level + trend * at + season * (Math.sin(phase) + overtone * Math.cos(2 * phase))
                    + noise * random.nextGaussian();
        }
        return values;
    }

    /** Agents share their time equally among their tasks, and names mean nothing. */
    private static OutcomeDataset.Outcome outcome(Random random) {
        var task = new NeuralCommand.Task("", "t" + random.nextInt(), Math.exp(2 * random.nextGaussian()));
        var agent = new NeuralCommand.Agent("a" + random.nextInt(), "", random.nextInt(8));
        return new OutcomeDataset.Outcome(task, agent, task.size() * (1 + agent.load()));
    }
}
