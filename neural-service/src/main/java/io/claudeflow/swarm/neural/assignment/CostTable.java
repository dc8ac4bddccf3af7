package io.claudeflow.swarm.neural.assignment;

import io.claudeflow.swarm.mesh.hivemind.StepDuration;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.neural.inference.Predictor;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The costs that the hive-mind's scheduler may use. Without them it spreads steps evenly over the agents. So a model beats it for a kind of
 * step if the agents that the model prefers were in fact faster than the others, in recent steps that it was not trained on.
 */
public final class CostTable {
    private static final int MIN_STEPS = 4;
    /** A difference in the logarithm of seconds, which is about a tenth of a duration. */
    private static final double MIN_GAIN = 0.1;
    private static final double STANDARD_ERRORS = 3;

    private CostTable() {}

    /**
     * Seconds by kind and agent, for the kinds where the model wins.
     *
     * @param heldOut the end of {@code steps}
     */
    public static Map<String, Map<String, Float>> of(Predictor model, List<StepDuration> steps,
            List<StepDuration> heldOut) {
        var table = new HashMap<String, Map<String, Float>>();
        heldOut.stream().collect(Collectors.groupingBy(StepDuration::kind)).forEach((kind, recent) -> {
            var costs = new HashMap<String, Float>();
            steps.stream()
                    .filter(step -> step.kind().equals(kind))
                    .forEach(step -> costs.computeIfAbsent(step.agent(), name -> (float) Planner.seconds(model.predict(
                            CostFeatures.of(task(step), new NeuralCommand.Agent(name, step.agentType(), 0)))[0])));
            if (wins(costs, recent)) {
                table.put(kind, costs);
            }
        });
        return table;
    }

    public static NeuralCommand.Task task(StepDuration step) {
        return new NeuralCommand.Task("", step.kind(), 1);
    }

    /** Welch's test. */
    private static boolean wins(Map<String, Float> costs, List<StepDuration> recent) {
        double middle = Math.exp(costs.values().stream().mapToDouble(Math::log).average().orElseThrow());
        Predicate<StepDuration> prefers = step -> Objects.requireNonNull(costs.get(step.agent())) < middle;
        var preferred = logarithms(recent.stream().filter(prefers));
        var others = logarithms(recent.stream().filter(prefers.negate()));
        return Math.min(preferred.length, others.length) >= MIN_STEPS && mean(others) - mean(preferred) > Math
                .max(MIN_GAIN, STANDARD_ERRORS * Math.sqrt(varianceOfMean(preferred) + varianceOfMean(others)));
    }

    private static double[] logarithms(Stream<StepDuration> steps) {
        return steps.mapToDouble(step -> Math.log(step.seconds())).toArray();
    }

    private static double mean(double[] values) {
        return Arrays.stream(values).sum() / values.length;
    }

    private static double varianceOfMean(double[] values) {
        double mean = mean(values);
        return Arrays.stream(values).map(value -> Math.pow(value - mean, 2)).sum() / (values.length - 1)
                / values.length;
    }
}
