package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How much of a job's table is to check after the corrections, which the hive-mind does not know. Whoever reads the whole table notes the count on the
 * table's first task, so that a list of jobs needs no table. The annotation is a stored format, such as {@code 7 3 1 2026-01-01T12:00:30Z}: the rows, the
 * items, the number of tasks, and the end of the last task. So a retry makes the count invalid.
 *
 * @param items how many items these rows belong to
 */
public record CheckCount(long rows, long items) {
    public static final String ANNOTATION = JobLabel.TO_CHECK;

    private static final Pattern STORED = Pattern.compile("([0-9]{1,9}) ([0-9]{1,9}) (.+)");

    /**
     * Returns the count that was noted since the table has last run.
     *
     * @param parts the tasks of the table, in their order
     */
    public static Optional<CheckCount> of(List<KubeObject> parts) {
        var stored = STORED.matcher(parts.getFirst().map("metadata.annotations").getOrDefault(ANNOTATION, ""));
        return stored.matches() && end(parts).equals(Optional.of(stored.group(3)))
                ? Optional.of(new CheckCount(Long.parseLong(stored.group(1)), Long.parseLong(stored.group(2))))
                : Optional.empty();
    }

    /** Empty while a task has not ended. */
    private static Optional<String> end(List<KubeObject> parts) {
        var ends = parts.stream().flatMap(part -> part.instant("status.finishedAt").stream()).toList();
        return ends.stream()
                .max(Comparator.naturalOrder())
                .filter(_ -> ends.size() == parts.size())
                .map(last -> parts.size() + " " + last);
    }

    /** Notes this count for the table of a job that has ended, and does nothing for any other task. Blocks. */
    public void note(KubeApi api, NamedTask task) {
        var known = task.resource();
        if (known == null || Jobs.kind(known).filter(JobLabel.EXTRACT::equals).isEmpty()) {
            return;
        }
        try {
            var parts = TablePart.all(api, new Tasks(api, known.namespace()).get(known.name()));
            end(parts).filter(_ -> !of(parts).equals(Optional.of(this)))
                    .ifPresent(end -> api.annotate(TaskPaths.of(parts.getFirst()), ANNOTATION,
                            rows + " " + items + " " + end));
        } catch (SwarmException notNoted) {
            // The caller has its table, and may lack the right to change the task. The list then keeps the earlier count.
        }
    }
}
