package io.claudeflow.swarm.hivemind.ledger.task;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.Step.End;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.step.StepTree;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.SubtaskState;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Read-only queries on a task's graph of subtasks. Only {@link #said} looks at each item. */
public final class SubtaskGraph {
    private static final String SUBTASK_FAILED = "SubtaskFailed";
    /** Most agents that the state of a subtask names. */
    private static final int AGENTS = 32;
    /** Most failed items of a subtask that a message names. */
    private static final int NAMED_ITEMS = 3;

    private final Task task;

    public SubtaskGraph(Task task) {
        this.task = task;
    }

    /** The steps of a subtask, in the order of its items. */
    public StepTree steps(Subtask subtask) {
        return task.range(StepKey.SUB + subtask.name() + (subtask.items().isEmpty() ? "" : "/0"),
                TaskLimits.runs(subtask));
    }

    /** The results of a subtask, one for each item; a subtask without items has one. */
    public List<String> said(Subtask subtask) {
        return subtask.idle() ? List.of() : steps(subtask).stream().map(Step::resultOrEmpty).toList();
    }

    /** The subtasks whose results a step receives: those it depends on; for the task's own script: all. */
    public List<Subtask> inputs(String path) {
        var workflow = task.spec().workflow();
        var subtask = workflow.of(path);
        return subtask == null
                ? workflow.subtasks()
                : workflow.before(subtask)
                        .stream()
                        .filter(other -> !subtask.itemOnly() || !other.name().equals(subtask.itemsFrom()))
                        .toList();
    }

    /** Whether all of a subtask's steps have ended. */
    public boolean over(Subtask subtask) {
        return steps(subtask).all(StepTrait.FINISHED);
    }

    /** The subtasks that may run next. With strategy sequential that is one at a time, in their order. */
    public List<Subtask> turn() {
        var workflow = task.spec().workflow();
        if (task.spec().strategy() != Strategy.SEQUENTIAL) {
            return workflow.subtasks();
        }
        var open = workflow.subtasks().stream().filter(subtask -> !over(subtask)).toList();
        return open.stream()
                .filter(this::begun)
                .findFirst()
                .or(() -> open.stream()
                        .filter(subtask -> workflow.before(subtask).stream().allMatch(this::over))
                        .findFirst())
                .stream()
                .toList();
    }

    private boolean begun(Subtask subtask) {
        return !steps(subtask).all(StepTrait.BLOCKED);
    }

    public boolean over() {
        return task.spec().workflow().subtasks().stream().allMatch(this::over);
    }

    /** Whether the failure of an ended subtask keeps its dependents from running. */
    public boolean broken(Subtask subtask) {
        return !subtask.optional() && steps(subtask).any(StepTrait.FAILED);
    }

    /** The first failure of a subtask that is not optional, as a sentence. */
    public Optional<String> failure() {
        if (!task.tree().any(StepTrait.FAILED)) {
            return Optional.empty();
        }
        return task.spec()
                .workflow()
                .subtasks()
                .stream()
                .filter(this::broken)
                .findFirst()
                .flatMap(subtask -> steps(subtask).having(StepTrait.FAILED).findFirst())
                .map(step -> "subtask " + shown(step) + " failed: "
                        + Objects.requireNonNull(step.end()).message());
    }

    /** Counts and names the failed items of each subtask, as the beginning of a sentence; empty: there are none. */
    public String failedItems() {
        var text = new StringBuilder();
        for (var subtask : task.spec().workflow().subtasks()) {
            var failed = failedItems(subtask);
            if (!failed.isEmpty()) {
                text.append("%d of %d %s failed (%s%s); ".formatted(failed.size(), subtask.items().size(),
                        isTable() ? noun() + "s" : "items of " + subtask.name(),
                        String.join(", ", failed.subList(0, Math.min(NAMED_ITEMS, failed.size()))),
                        failed.size() > NAMED_ITEMS ? ", ..." : ""));
            }
        }
        return text.toString();
    }

    /** Returns the items of the subtask that have run and failed. */
    List<String> failedItems(Subtask subtask) {
        return steps(subtask).having(StepTrait.INCOMPLETE)
                .filter(step -> step.failure() != null && step.begun() > 0)
                .flatMap(step -> Stream.ofNullable(task.spec().workflow().item(step.path())))
                .toList();
    }

    /** Whether its only subtask is the one that the command and the Python client create for items. Their users know of no subtask. */
    public boolean isTable() {
        var subtasks = task.spec().workflow().subtasks();
        return subtasks.size() == 1 && subtasks.getFirst().listed() && subtasks.getFirst().name().equals("each");
    }

    private String noun() {
        var each = ItemSettings.of(task.spec().agentFields()).each();
        return each.pattern() != null ? "file" : each.data() != null ? "row" : "item";
    }

    /** Names a step in a message. */
    public String label(Step step) {
        var item = isTable() ? task.spec().workflow().item(step.path()) : null;
        return item == null ? shown(step) : noun() + " " + item;
    }

    /**
     * The message of the task's end, for people. The stored one names only the first failure, and names its step as {@link #shown} does. It has to
     * stay so, because all releases derive the same state from a log.
     */
    @Nullable
    public String message(@Nullable String reason, @Nullable String stored) {
        if (stored == null) {
            return null;
        }
        return (SUBTASK_FAILED.equals(reason) ? failedItems() : "") + withItemNamed(stored);
    }

    /** Returns the {@link #message} without the count of failed items, or null if the task has not failed because of a subtask. */
    @Nullable
    String firstFailure(@Nullable String reason, @Nullable String stored) {
        return stored != null && SUBTASK_FAILED.equals(reason) ? withItemNamed(stored) : null;
    }

    private String withItemNamed(String stored) {
        return isTable() ? stored.replaceFirst("^[^(:]*\\beach \\((.*?)\\)(?=[^():]*: )", noun() + " $1") : stored;
    }

    /** What the steps of the task are called in a message. */
    public String stepsNoun() {
        return isTable() ? noun() + "s" : "steps";
    }

    /** A step's name as people see it: the subtask's name, with the item if there is one. */
    public String shown(Step step) {
        var workflow = task.spec().workflow();
        var subtask = workflow.of(step.path());
        var item = workflow.item(step.path());
        return subtask == null ? step.path() : item == null ? subtask.name() : subtask.name() + " (" + item + ")";
    }

    public List<SubtaskState> states() {
        return task.spec().workflow().subtasks().stream().map(this::state).toList();
    }

    private SubtaskState state(Subtask subtask) {
        var steps = steps(subtask);
        var message = steps.havingBackwards(StepTrait.INCOMPLETE)
                .findFirst()
                .map(Step::end)
                .map(End::message)
                .orElse(null);
        if (subtask.idle()) {
            return new SubtaskState(subtask.name(), phase(steps), 0, 0, List.of(), message);
        }
        var agents = steps.agents().stream().limit(AGENTS).toList();
        return new SubtaskState(subtask.name(), phase(steps), steps.totals().done(), steps.size(), agents, message);
    }

    /** A subtask's phase as shown to people: {@code Completed}, {@code Skipped}, {@code Failed} and so on. */
    public String phaseOf(Subtask subtask) {
        return phase(steps(subtask)).word();
    }

    static SubtaskState.Phase phase(StepTree steps) {
        if (steps.all(StepTrait.FINISHED)) {
            return end(steps);
        }
        if (steps.any(StepTrait.RUNNING) || steps.any(StepTrait.FINISHED)) {
            return SubtaskState.Phase.RUNNING;
        }
        return steps.all(StepTrait.BLOCKED) ? SubtaskState.Phase.BLOCKED : SubtaskState.Phase.PENDING;
    }

    private static SubtaskState.Phase end(StepTree steps) {
        if (steps.any(StepTrait.FAILED)) {
            return SubtaskState.Phase.FAILED;
        }
        if (steps.any(StepTrait.CANCELLED)) {
            return SubtaskState.Phase.CANCELLED;
        }
        return steps.all(StepTrait.SKIPPED) ? SubtaskState.Phase.SKIPPED : SubtaskState.Phase.COMPLETED;
    }

    /** The number of subtasks in the longest dependency chain; subtasks in a cycle, or behind one, are not counted. */
    public static int depth(Workflow workflow) {
        var placed = new HashSet<String>();
        for (int depth = 0;; depth++) {
            var next = workflow.subtasks()
                    .stream()
                    .filter(one -> !placed.contains(one.name()) && placed.containsAll(one.dependsOn()))
                    .map(Subtask::name)
                    .toList();
            if (next.isEmpty()) {
                return depth;
            }
            placed.addAll(next);
        }
    }

    /** The names on a dependency cycle, in order, the first one repeated at the end; null: there is none. */
    public static @Nullable String cycle(Workflow workflow) {
        var safe = new HashSet<String>();
        for (var subtask : workflow.subtasks()) {
            var way = cycle(workflow, subtask, new ArrayList<>(), safe);
            if (way != null) {
                return String.join(" -> ", way);
            }
        }
        return null;
    }

    private static @Nullable List<String> cycle(Workflow workflow, Subtask at, List<String> way, Set<String> safe) {
        int begun = way.indexOf(at.name());
        way.add(at.name());
        if (begun >= 0) {
            return way.subList(begun, way.size());
        }
        if (!safe.contains(at.name())) {
            for (var name : at.dependsOn()) {
                var next = workflow.named(name).orElse(null);
                var found = next == null ? null : cycle(workflow, next, way, safe);
                if (found != null) {
                    return found;
                }
            }
            safe.add(at.name());
        }
        way.removeLast();
        return null;
    }
}
