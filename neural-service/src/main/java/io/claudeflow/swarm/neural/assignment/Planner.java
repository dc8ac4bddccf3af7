package io.claudeflow.swarm.neural.assignment;

import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralReply.Assignment;
import io.claudeflow.swarm.neural.inference.Predictor;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.series.Autoregression;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Asks a model how long each task takes at each agent, and plans with that. */
public final class Planner {
    public static final int MAX_ENTRIES = 256;
    /** Bounds the logarithm of a duration. */
    private static final float EXTREME = 30;

    private Planner() {}

    /** Throws Invalid. */
    public static List<Assignment> plan(Predictor model, List<NeuralCommand.Task> tasks,
            List<NeuralCommand.Agent> agents) {
        check("tasks", tasks, 0, NeuralCommand.Task::name, CostFeatures::check);
        check("agents", agents, 1, NeuralCommand.Agent::name, CostFeatures::check);
        var seconds = new double[tasks.size()][agents.size()];
        Autoregression.forecast(model, tasks.size() * agents.size(),
                pair -> CostFeatures.of(tasks.get(pair / agents.size()), agents.get(pair % agents.size())), 1,
                (cost, pair) -> seconds[pair / agents.size()][pair % agents.size()] = seconds(cost[0]));
        var chosen = AssignmentSolver.solve(seconds, agents.size());
        return IntStream.range(0, tasks.size())
                .mapToObj(task -> new Assignment(tasks.get(task).name(), agents.get(chosen[task]).name(),
                        (float) seconds[task][chosen[task]]))
                .sorted(Comparator.comparing(Assignment::agent).thenComparing(Assignment::seconds))
                .toList();
    }

    static double seconds(float logarithm) {
        return Math.exp(Math.clamp(logarithm, -EXTREME, EXTREME));
    }

    private static <T> void check(String field, List<T> all, int least, Function<T, String> name,
            BiConsumer<String, T> check) {
        Limits.count(field, all.size(), least, MAX_ENTRIES);
        var names = new HashSet<String>();
        for (var one : all) {
            var place = field + "[" + names.size() + "]";
            check.accept(place, one);
            if (!names.add(name.apply(one))) {
                throw Limits.invalid(place + ".name", "is '" + name.apply(one) + "' for the second time");
            }
        }
    }
}
