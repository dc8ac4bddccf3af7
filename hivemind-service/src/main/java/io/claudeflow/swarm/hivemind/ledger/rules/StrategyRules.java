package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.task.RunHistory;
import io.claudeflow.swarm.hivemind.ledger.task.SubtaskGraph;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.ChosenStrategy;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;

/**
 * Chooses the strategy of tasks with strategy adaptive. A graph runs in parallel, unless its subtasks form a single chain, or one of them
 * fails so often that work beside it would be wasted: then it is sequential. A task with settings for consensus gets consensus until its
 * agents have agreed {@value #SURE} times in a row; from then on one agent does it, and every {@value #REMEASURE_AFTER_RUNS}th time consensus is used
 * again. Any other task is done by one agent, because its submitter did not allow it to run several times.
 */
final class StrategyRules {
    private static final int SURE = 5;
    private static final int REMEASURE_AFTER_RUNS = 10;
    private static final int KNOWN = 5;

    private final RunHistories histories;

    StrategyRules(RunHistories histories) {
        this.histories = histories;
    }

    ChosenStrategy choose(TaskSpec spec) {
        if (!spec.workflow().none()) {
            return graph(spec);
        }
        if (spec.consensus().equals(DecisionSettings.NONE) || spec.place().job()) {
            return new ChosenStrategy(Strategy.PARALLEL,
                    "one agent does it, because it has no subtasks and no consensus");
        }
        var history = histories.of(spec.script());
        if (history.agreed() < SURE) {
            return new ChosenStrategy(Strategy.CONSENSUS,
                    "its agents have agreed " + history.agreed() + " times in a row, and " + SURE + " are asked for");
        }
        if (history.alone() + 1 >= REMEASURE_AFTER_RUNS) {
            return new ChosenStrategy(Strategy.CONSENSUS,
                    "its agents agree, which every " + REMEASURE_AFTER_RUNS + "th time is checked");
        }
        histories.change(spec.script(), RunHistory::doneAlone);
        return new ChosenStrategy(Strategy.PARALLEL,
                "one agent does it, because its agents have agreed " + history.agreed() + " times in a row");
    }

    private ChosenStrategy graph(TaskSpec spec) {
        var workflow = spec.workflow();
        int all = workflow.subtasks().size();
        int depth = SubtaskGraph.depth(workflow);
        if (depth == all && all > 1
                && workflow.subtasks()
                        .stream()
                        .allMatch(subtask -> subtask.items().isEmpty() && !subtask.awaitsItems())) {
            return new ChosenStrategy(Strategy.SEQUENTIAL,
                    "each of its " + all + " subtasks depends on the one before it");
        }
        for (var subtask : workflow.subtasks()) {
            var history = histories.of(subtask.script());
            int runs = history.runs().size();
            if (workflow.failFast() && !subtask.optional() && runs >= KNOWN && 3 * history.failures() >= runs) {
                return new ChosenStrategy(Strategy.SEQUENTIAL, "subtask " + subtask.name() + " has failed in "
                        + history.failures() + " of its last " + runs + " runs, which ends the rest");
            }
        }
        return new ChosenStrategy(Strategy.PARALLEL, "its longest chain has " + depth + " of its " + all + " subtasks");
    }
}
