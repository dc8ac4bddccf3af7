package io.claudeflow.swarm.jobs.history;

import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.service.EventReader;
import io.claudeflow.swarm.client.service.HivemindClient;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects tasks from three sources: SwarmTasks, the ledger's tasks of clients, and the events of the last hour. Only the events know tasks
 * that were deleted, or whose gRPC client has taken its result.
 */
public final class History {
    private static final Duration EVENTS_KEPT = Duration.ofHours(1);

    private final Map<String, TaskRow> byUid = new HashMap<>();
    private final Map<String, List<KubeObject>> tables = new HashMap<>();
    private final boolean namespaces;

    /** @param namespaces whether names begin with their namespace */
    public History(List<KubeObject> swarmTasks, boolean namespaces) {
        this.namespaces = namespaces;
        for (var task : swarmTasks) {
            var row = TaskRow.ofResource(task, prefix(task));
            add(row);
            if (!row.table().isEmpty()) {
                tables.computeIfAbsent(task.namespace() + "/" + row.table(), _ -> new ArrayList<>()).add(task);
            }
        }
    }

    private String prefix(KubeObject object) {
        return namespaces ? object.namespace() + "/" : "";
    }

    private void add(TaskRow row) {
        byUid.putIfAbsent(row.uid(), row);
    }

    /**
     * Adds what the hive-minds know. Returns a warning for each one that cannot be asked.
     *
     * @param since null: no events are read
     */
    public List<String> ask(List<KubeObject> swarms, Function<KubeObject, HivemindClient> clients,
            @Nullable Duration since) throws InterruptedException {
        var warnings = new ArrayList<String>();
        for (var swarm : swarms) {
            var missing = "the tasks of " + swarm.name() + " that did not come through Kubernetes are missing: ";
            if (swarm.text("status.mesh.leader").isEmpty()) {
                warnings.add(missing + "its hive-mind has no leader");
                continue;
            }
            try (var hivemind = clients.apply(swarm)) {
                ask(hivemind, prefix(swarm), since);
            } catch (SwarmException e) {
                warnings.add(missing + e.getMessage());
            }
        }
        return warnings;
    }

    private void ask(HivemindClient hivemind, String prefix, @Nullable Duration since) throws InterruptedException {
        hivemind.each("/v1/tasks",
                since == null
                        ? Map.of("submitter", "all")
                        : Map.of("submitter", "all", "since", Durations.format(since)),
                "tasks", task -> add(TaskRow.ofLedger(task, prefix)));
        if (since != null) {
            var ends = new ArrayList<TaskRow>();
            var query = Map.of("follow", "false", "type", "task.completed,task.failed,task.cancelled", "since",
                    Durations.format(since.compareTo(EVENTS_KEPT) < 0 ? since : EVENTS_KEPT));
            if (!hivemind.events(query, new EventReader(
                    (kind, event) -> kind.equals("resync") || ends.add(TaskRow.ofEvent(event, prefix))))) {
                throw new SwarmException(ErrorCode.UNAVAILABLE, "the connection to the hive-mind was lost");
            }
            ends.reversed().forEach(this::add);
        }
    }

    /** The oldest first. */
    public List<TaskRow> rows() {
        return sorted(byUid.values().stream());
    }

    /** Like {@link #rows}, with one row for all parts of a table. */
    public List<TaskRow> rowsWithWholeTables() {
        return sorted(Stream.concat(byUid.values().stream().filter(row -> row.table().isEmpty()),
                tables.values().stream().map(parts -> TaskRow.ofTable(parts, prefix(parts.getFirst())))));
    }

    private static List<TaskRow> sorted(Stream<TaskRow> rows) {
        return rows.filter(row -> !row.isPassedModelCheck())
                .sorted(Comparator.comparing(TaskRow::time).thenComparing(TaskRow::name))
                .toList();
    }
}
