package io.claudeflow.swarm.neural.training;

import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.neural.assignment.CostFeatures;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.model.ModelType;
import io.claudeflow.swarm.neural.model.ModelVersion;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Teaches an optimization model how long tasks take at agents. */
public record OutcomeDataset(List<Outcome> outcomes) implements Dataset {
    public static final int MAX_OUTCOMES = 100_000;
    public static final int MIN_OUTCOMES = 40;
    private static final int KEPT = 5_000;

    public record Outcome(NeuralCommand.Task task, NeuralCommand.Agent agent, double seconds) implements Sample {
        @Override
        public float[] input(int width) {
            return CostFeatures.of(task, agent);
        }

        @Override
        public float[] target() {
            return new float[]{(float) Math.log(seconds)};
        }

        @Override
        public double scale() {
            return 1;
        }
    }

    @Override
    public void check(ModelType type) {
        if (type != ModelType.OPTIMIZATION) {
            throw Limits.invalid("outcomes", "train models of type optimization, not " + type.word());
        }
        Limits.count("outcomes", outcomes.size(), 1, MAX_OUTCOMES);
        for (int at = 0; at < outcomes.size(); at++) {
            var field = "outcomes[" + at + "]";
            CostFeatures.check(field + ".task", outcomes.get(at).task());
            CostFeatures.check(field + ".agent", outcomes.get(at).agent());
            Limits.range(field + ".seconds", outcomes.get(at).seconds(), 1e-6, 1e9);
        }
    }

    @Override
    public int inputs() {
        return ModelType.COST_FEATURES;
    }

    @Override
    public int outputs() {
        return 1;
    }

    @Override
    public boolean centred() {
        return false;
    }

    @Override
    public List<Sample> samples(Part part) {
        return List.copyOf(outcomes.subList(part.begin(outcomes.size()), part.end(outcomes.size())));
    }

    @Override
    public Dataset after(@Nullable Dataset earlier) {
        var all = earlier instanceof OutcomeDataset(var before)
                ? Stream.concat(before.stream(), outcomes.stream()).toList()
                : outcomes;
        return new OutcomeDataset(all.subList(Math.max(0, all.size() - KEPT), all.size()));
    }

    @Override
    public Optional<Dataset> fitted(ModelVersion version) {
        return version.type() == ModelType.OPTIMIZATION && outcomes.size() >= MIN_OUTCOMES
                ? Optional.of(this)
                : Optional.empty();
    }
}
