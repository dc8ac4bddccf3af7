package io.claudeflow.swarm.neural.training;

import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.neural.assignment.CostFeatures;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.model.ModelType;
import java.util.List;

/** Teaches an optimization model how long tasks take at agents. */
public record OutcomeDataset(List<Outcome> outcomes) implements Dataset {
    public static final int MOST = 100_000;
    private static final int FEWEST = 40;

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
        Limits.count("outcomes", outcomes.size(), FEWEST, MOST);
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
}
