package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.jobs.history.TaskRow;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Follows the tables that have several tasks. Not thread-safe. */
final class TableRows {
    /** The outlines of each table's parts, by their UIDs. */
    private final Map<String, Map<String, KubeObject>> tables = new HashMap<>();

    /**
     * Returns the new row of each table that has changed and still has a part.
     *
     * @param whole whether the present tasks replace all earlier ones
     */
    List<TaskRow> update(boolean whole, List<KubeObject> present, List<KubeObject> removed) {
        if (whole) {
            tables.clear();
        }
        var changed = new HashSet<String>();
        for (var task : present) {
            TablePart.of(task).filter(_ -> Jobs.kind(task).isPresent()).ifPresent(part -> {
                tables.computeIfAbsent(part.table(), _ -> new HashMap<>()).put(task.uid(), task);
                changed.add(part.table());
            });
        }
        for (var task : removed) {
            TablePart.of(task).ifPresent(part -> {
                tables.getOrDefault(part.table(), new HashMap<>()).remove(task.uid());
                changed.add(part.table());
            });
        }
        tables.values().removeIf(Map::isEmpty);
        return changed.stream()
                .flatMap(table -> Stream.ofNullable(tables.get(table)))
                .map(parts -> TaskRow.ofTable(parts.values(), ""))
                .toList();
    }
}
