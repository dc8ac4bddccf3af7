package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.mesh.agent.AgentVariables;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A task's graph of subtasks.
 *
 * @param failFast whether the first failure of a non-optional subtask stops the others; false: subtasks that do not depend on it continue,
 * and the task fails at the end
 */
public record Workflow(List<Subtask> subtasks, boolean failFast) {
    /** No subtasks: the task runs as a whole. */
    public static final Workflow NONE = new Workflow(List.of(), true);

    public Workflow {
        subtasks = List.copyOf(subtasks);
    }

    public boolean none() {
        return subtasks.isEmpty();
    }

    /** The subtask of that name. */
    public Optional<Subtask> named(String name) {
        return subtasks.stream().filter(subtask -> subtask.name().equals(name)).findFirst();
    }

    /** The subtask to which a step's path belongs; null for the task itself. */
    public @Nullable Subtask of(String path) {
        if (!path.startsWith(StepKey.SUB) && !path.startsWith(StepKey.HEDGE)) {
            return null;
        }
        int name = path.indexOf('/') + 1;
        int item = path.indexOf('/', name);
        return named(path.substring(name, item < 0 ? path.length() : item)).orElse(null);
    }

    /**
     * Applies the topology to a list of subtasks without dependencies: in a ring, each depends on the previous one; in a star, the last one
     * depends on all others. Other graphs and other topologies are not changed.
     */
    public Workflow in(Topology topology) {
        int last = subtasks.size() - 1;
        boolean list = last > 0 && subtasks.stream().allMatch(subtask -> subtask.dependsOn().isEmpty());
        if (!list || topology != Topology.RING && topology != Topology.STAR) {
            return this;
        }
        var names = subtasks.stream().map(Subtask::name).toList();
        var graph = new ArrayList<Subtask>();
        for (int i = 0; i <= last; i++) {
            int first = topology == Topology.RING ? Math.max(0, i - 1) : i == last ? 0 : i;
            graph.add(subtasks.get(i).after(names.subList(first, i)));
        }
        return new Workflow(graph, failFast);
    }

    /** The subtasks on which no other one depends. */
    public List<Subtask> ends() {
        return subtasks.stream().filter(this::last).toList();
    }

    private boolean last(Subtask subtask) {
        return subtasks.stream().noneMatch(other -> other.dependsOn().contains(subtask.name()));
    }

    /** The subtasks on which a subtask depends. */
    public List<Subtask> before(Subtask subtask) {
        return subtasks.stream().filter(other -> subtask.dependsOn().contains(other.name())).toList();
    }

    /** Whether the step combines results of other subtasks and passes its own result to none: the end of a graph, unless that has items. */
    public boolean gathers(String path) {
        var subtask = of(path);
        return subtask == null ? !none() : !subtask.dependsOn().isEmpty() && !subtask.listed() && last(subtask);
    }

    /** The item of a step's path; null when it has none. */
    public @Nullable String item(String path) {
        var subtask = of(path);
        int last = path.lastIndexOf('/');
        return subtask == null || subtask.items().isEmpty()
                ? null
                : subtask.items().get(Integer.parseInt(path.substring(last + 1)));
    }

    /** The name of a step's subtask, and after a slash its item; the path of a candidate, a check or onExit; empty for the task itself. */
    public String label(String path) {
        if (path.equals(StepKey.EXIT) || StepKey.isOfVote(path)) {
            return path;
        }
        var subtask = of(path);
        var item = item(path);
        return subtask == null ? "" : subtask.name() + (item == null ? "" : "/" + item);
    }

    /** A copy in which that subtask replaces the one with its name. */
    public Workflow with(Subtask changed) {
        return new Workflow(
                subtasks.stream().map(subtask -> subtask.name().equals(changed.name()) ? changed : subtask).toList(),
                failFast);
    }

    /** The graph as it was submitted: without the items that were taken from results. */
    public Workflow submitted() {
        return new Workflow(subtasks.stream()
                .map(subtask -> subtask.itemsFrom() == null ? subtask : subtask.from(subtask.itemsFrom()))
                .toList(), failFast);
    }

    /** The most bytes that the ledger keeps of that step's result. A list of items is kept whole. */
    public int resultBytes(String path) {
        var source = of(path);
        return source != null && !source.listed()
                && subtasks.stream().anyMatch(subtask -> source.name().equals(subtask.itemsFrom()))
                        ? AgentVariables.MAX_LIST_BYTES
                        : AgentVariables.MAX_RESULT_BYTES;
    }

    /** The names of all subtasks that end before that step begins. */
    public Set<String> ancestors(String path) {
        var subtask = of(path);
        var names = new LinkedHashSet<String>();
        var open = new ArrayDeque<>(subtask == null ? subtasks : before(subtask));
        while (!open.isEmpty()) {
            var next = open.remove();
            if (names.add(next.name())) {
                open.addAll(before(next));
            }
        }
        return names;
    }
}
