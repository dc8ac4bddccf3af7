package io.claudeflow.swarm.jobs.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TaskStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a job has ended, as JSON for programs. The fields are a public API, which docs/reference/job-reports.md describes.
 *
 * @param exitCode the exit code of the job's command
 * @param json all fields but {@code rows}, which could exceed the heap
 * @param table makes each element of the field {@code rows} when it is needed; null: the job has no table
 */
public record JobReport(int exitCode, ObjectNode json, @Nullable Supplier<Stream<ObjectNode>> table) {
    /** Returns a report with the fields that both jobs have. */
    public static JobReport of(NamedTask task, TaskStatus status, int exitCode, List<String> warnings) {
        var json = JsonNodeFactory.instance.objectNode()
                .put("task", task.name())
                .put("uid", task.uid())
                .put("phase", status.phase())
                .put("reason", status.reason().isEmpty() ? null : status.reason())
                .put("message", status.message().isEmpty() ? null : status.message())
                .removeNulls();
        warnings.forEach(json.putArray("warnings")::add);
        var stored = Objects.requireNonNull(task.resource()).json().path("status");
        for (var field : List.of("usage", "proof", "pullRequest", "reuse")) {
            stored.optional(field).ifPresent(value -> json.set(field, value));
        }
        return new JobReport(exitCode, json, null);
    }

    public JobReport withRows(Supplier<Stream<ObjectNode>> rows) {
        return new JobReport(exitCode, json, rows);
    }

    public Stream<ObjectNode> rows() {
        return table == null ? Stream.empty() : table.get();
    }

    public void write(Path file) throws IOException {
        try (var out = Files.newBufferedWriter(file)) {
            var fields = json.toString();
            if (table == null) {
                out.write(fields + "\n");
                return;
            }
            out.append(fields, 0, fields.length() - 1).write(",\"rows\":[");
            var separator = "";
            for (var rows = rows().iterator(); rows.hasNext(); separator = ",") {
                out.write(separator + rows.next());
            }
            out.write("]}\n");
        }
    }
}
