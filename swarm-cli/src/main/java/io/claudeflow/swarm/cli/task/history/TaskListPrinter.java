package io.claudeflow.swarm.cli.task.history;

import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.SwarmObjects;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.history.History;
import io.claudeflow.swarm.jobs.history.TaskRow;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Prints the table of {@code swarm task list}, which the MCP server has too. Blocks.
 *
 * @param namespace null: all namespaces
 * @param selector only the SwarmTasks with these labels; null: all tasks
 * @param since how long ago a task may have ended; null: any time
 */
public record TaskListPrinter(Terminal terminal, @Nullable String namespace, @Nullable String selector,
        @Nullable Duration since, boolean wide) {
    public void print(KubeApi api, Predicate<TaskRow> wanted) throws InterruptedException {
        var history = new History(SwarmObjects.list(api, namespace, "swarmtasks",
                selector == null ? Map.of() : Map.of("labelSelector", selector)), namespace == null);
        var warnings = history.ask(selector == null ? SwarmObjects.list(api, namespace, "swarmclusters") : List.of(),
                swarm -> Services.hivemind(api, swarm), since);
        var rows = (wide ? history.rows() : history.rowsWithWholeTables()).stream()
                .filter(wanted)
                .toList();
        if (rows.isEmpty()) {
            terminal.say("No tasks found.");
        } else {
            new TaskTable(terminal, api::selection, Instant.now(), wide).print(rows);
        }
        warnings.forEach(warning -> terminal.say("swarm: " + warning));
    }
}
