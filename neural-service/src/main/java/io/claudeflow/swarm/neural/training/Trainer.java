package io.claudeflow.swarm.neural.training;

import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.inference.Predictor;
import io.claudeflow.swarm.neural.model.Comparison;
import io.claudeflow.swarm.neural.model.Engine;
import io.claudeflow.swarm.neural.series.Autoregression;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** The steps of a training. The validation part chooses among penalties and epochs; only the comparison sees the held-out part. */
public final class Trainer {
    private final Learner learner;
    private final Engine engine;

    public Trainer(Learner learner, Engine engine) {
        this.learner = learner;
        this.engine = engine;
    }

    public Checkpoint coldStart(Dataset data) {
        return learner.coldStarts(data)
                .stream()
                .map(state -> validated(data, state, 0))
                .min(Comparator.comparingDouble(Checkpoint::validationError))
                .orElseThrow();
    }

    public Checkpoint epoch(Dataset data, Checkpoint before) {
        var next = validated(data, learner.epoch(data, before.state(), before.epochs()), before.epochs() + 1);
        return next.validationError() < before.validationError()
                ? next
                : new Checkpoint(next.epochs(), next.state(), before.best(), before.validationError());
    }

    public Comparison compare(Dataset data, byte[] trained, int servingVersion, Predictor serving) {
        var samples = data.samples(Dataset.Part.HELD_OUT);
        return new Comparison(samples.size(), error(trained, samples, data.outputs()), servingVersion,
                error(serving, samples, data.outputs()));
    }

    private Checkpoint validated(Dataset data, List<Tensor> state, int epochs) {
        var file = learner.export(data, state);
        return new Checkpoint(epochs, state, file, error(file, data.samples(Dataset.Part.VALIDATION), data.outputs()));
    }

    private double error(byte[] file, List<Dataset.Sample> samples, int outputs) {
        try (var session = engine.open(file)) {
            return error(new Predictor(session.signature(), session::run), samples, outputs);
        }
    }

    /** The mean squared error. */
    private static double error(Predictor model, List<Dataset.Sample> samples, int outputs) {
        var errors = new double[samples.size()];
        Autoregression.forecast(model, samples.size(), n -> samples.get(n).input(model.inputs()), outputs,
                (predicted, n) -> {
                    var target = samples.get(n).target();
                    double scale = samples.get(n).scale();
                    for (int at = 0; at < outputs; at++) {
                        double error = (predicted[at] - target[at]) / scale;
                        errors[n] += error * error;
                    }
                });
        return Arrays.stream(errors).sum() / samples.size() / outputs;
    }
}
