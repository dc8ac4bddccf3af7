package io.claudeflow.swarm.mesh.hivemind;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One node of a task's workflow graph.
 *
 * @param dependsOn   names of subtasks that must have ended first
 * @param agentType   only agents of that type; null: as for the task
 * @param when        a CEL expression over {@code steps} and {@code parameters}; when it is false, the subtask is skipped; null: always run
 * @param items       the subtask runs once for each, with {@code ITEM} in the script's environment; empty: once, unless it is {@link #idle}
 * @param parallelism the maximum number of items at once; 0: no limit
 * @param optional    whether its dependents and the task continue when it fails
 * @param executor null: as for the task
 * @param answer the JSON Schema of a model's answer; null: any text
 * @param itemsFrom the subtask whose result lists its items, which are empty until then; null: they are fixed
 * @param itemOnly whether its steps do without the result that lists the items
 */
public record Subtask(String name, String script, List<String> dependsOn, @Nullable String agentType,
        @Nullable String when, List<String> items, int parallelism, boolean optional,
        @Nullable String executor, @Nullable String answer,
        @Nullable String itemsFrom, boolean itemOnly) {
    /** The condition of a subtask with an empty list of items. It is stored, and is always false. */
    private static final String NO_ITEMS = "size([]) > 0";

    public Subtask {
        dependsOn = List.copyOf(dependsOn);
        items = List.copyOf(items);
    }

    /** A copy that runs once for each item of a list, and not at all when the list is empty. */
    public Subtask each(List<String> given) {
        return new Subtask(name, script, dependsOn, agentType, given.isEmpty() ? NO_ITEMS : when, given, parallelism,
                optional, executor, answer, itemsFrom, itemOnly);
    }

    /** A copy that takes its items from the result of another subtask, and so depends on it. */
    public Subtask from(String source) {
        return new Subtask(name, script, Stream.concat(dependsOn.stream(), Stream.of(source)).distinct().toList(),
                agentType, when, List.of(), parallelism, optional, executor, answer, source, itemOnly);
    }

    /** A copy whose steps get their item, but not the whole list. */
    public Subtask withItemOnly() {
        return new Subtask(name, script, dependsOn, agentType, when, items, parallelism, optional, executor, answer,
                itemsFrom, true);
    }

    /** Whether it takes its items from a result, and has none so far. */
    public boolean awaitsItems() {
        return itemsFrom != null && items.isEmpty();
    }

    /** Whether it runs for each item of a list that is empty. */
    public boolean idle() {
        return NO_ITEMS.equals(when) || awaitsItems();
    }

    /** Whether its result is a list with one element per item. */
    public boolean listed() {
        return idle() || !items.isEmpty();
    }

    Subtask withScript(String other) {
        return new Subtask(name, other, dependsOn, agentType, when, items, parallelism, optional, executor, answer,
                itemsFrom, itemOnly);
    }

    /** A copy that depends on other subtasks. */
    Subtask after(List<String> others) {
        return new Subtask(name, script, others, agentType, when, items, parallelism, optional, executor, answer,
                itemsFrom, itemOnly);
    }

    /** The paths of its steps, in the order of its items. */
    public List<String> paths() {
        return items.isEmpty()
                ? List.of(StepKey.SUB + name)
                : IntStream.range(0, items.size()).mapToObj(n -> StepKey.SUB + name + "/" + n).toList();
    }
}
