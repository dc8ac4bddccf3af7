package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.mesh.memory.TaskData;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The place of a task in a table of {@code swarm extract} that needs several tasks. The label and the annotation are stored formats.
 *
 * @param table the id that all its parts have. Its parts are called {@code TABLE-NUMBER}
 * @param number from 1 to {@code count}
 */
public record TablePart(String table, int number, int count) {
    public static final String LABEL = JobLabel.TABLE;
    /** Such as 2/10. */
    public static final String ANNOTATION = "swarm.claudeflow.io/part";
    /** Tells the command that submits the parts of a cancellation, because none of them may be running at that moment. */
    private static final String CANCELLED = "swarm.claudeflow.io/table-cancelled";
    private static final Pattern PLACE = Pattern.compile("([1-9][0-9]{0,8})/([1-9][0-9]{0,8})");

    /** Empty if the task is no part. */
    public static Optional<TablePart> of(@Nullable KubeObject task) {
        if (task == null) {
            return Optional.empty();
        }
        var table = task.map("metadata.labels").get(LABEL);
        var place = PLACE.matcher(task.map("metadata.annotations").getOrDefault(ANNOTATION, ""));
        return table == null || !place.matches()
                ? Optional.empty()
                : Optional.of(new TablePart(table, Integer.parseInt(place.group(1)), Integer.parseInt(place.group(2))));
    }

    /** The parts of the task's table that exist, in their order. For a task that is no part, it is that task alone. */
    public static List<KubeObject> all(KubeApi api, KubeObject task) {
        return of(task).map(part -> all(api, task.namespace(), part.table)).orElse(List.of(task));
    }

    /** The parts of a table that exist, in their order. */
    public static List<KubeObject> all(KubeApi api, String namespace, String table) {
        return api.list(TaskPaths.all(namespace) + KubeApi.query(Map.of("labelSelector", LABEL + "=" + table)))
                .stream()
                .filter(task -> of(task).isPresent())
                .sorted(Comparator.comparingInt(task -> of(task).orElseThrow().number))
                .toList();
    }

    /** Whether somebody has cancelled this part or its table. */
    public static boolean isCancelled(KubeObject task) {
        return task.map("metadata.annotations").containsKey(CANCELLED) || task.text("status.phase").equals("Cancelled")
                || task.json().at("/spec/cancel").asBoolean() && TaskEnd.of(task).isEmpty();
    }

    /** Notes on one part that no further part of its table is to be submitted, or takes that back. */
    public static void markCancelled(KubeApi api, KubeObject task, boolean cancelled) {
        if (task.map("metadata.annotations").containsKey(CANCELLED) != cancelled) {
            api.annotate(TaskPaths.of(task), CANCELLED, cancelled ? "true" : null);
        }
    }

    /** Says why the logs and the conversations of a task lack some of its rows, if they do. */
    public static Optional<String> noteOnLateRows(@Nullable KubeObject task) {
        if (task == null || of(task).isEmpty() || task.text("spec.each.data").isEmpty()) {
            return Optional.empty();
        }
        return task.json()
                .at("/spec/subtasks/0/items")
                .valueStream()
                .filter(item -> item.asLong() > TaskData.LOGGED_ROWS)
                .findFirst()
                .map(first -> "A row after number " + TaskData.LOGGED_ROWS
                        + " stores its log and its conversation only if it fails, so that a large table fits the memory."
                        + " To run one again with both: swarm task retry " + task.name() + " --item " + first.asText());
    }

    public String taskName() {
        return table + "-" + number;
    }

    /** The value of the annotation. */
    public String place() {
        return number + "/" + count;
    }
}
