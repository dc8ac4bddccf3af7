package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TaskFolder;
import io.claudeflow.swarm.jobs.patch.Distrust;
import io.claudeflow.swarm.jobs.patch.TaskChanges;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.PatchHead;
import io.claudeflow.swarm.workspace.files.PatchWriter;
import io.claudeflow.swarm.workspace.input.UserRepository;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The patch of a task, or that of its step in the parameter {@code step}: its beginning to read, and the whole patch for {@code git apply}. */
final class PatchEndpoints {
    private static final int SHOWN_BYTES = 200 << 10;
    private static final int LISTED_FILES = 100;

    private final SwarmConnection swarm;

    /**
     * @param files the first of the {@code fileCount} changed files
     * @param distrust why the patch is only given out if a person says yes
     */
    private record Patch(String task, String step, String text, long bytes, List<String> files, int fileCount,
            List<String> distrust) {}

    /** The changes can be read only during the call. */
    private interface Use {
        Object of(NamedTask task, Changes changes, Distrust distrust) throws IOException, InterruptedException;
    }

    PatchEndpoints(SwarmConnection swarm) {
        this.swarm = swarm;
    }

    Map<String, Call.Endpoint> all() {
        return Map.of("GET /api/tasks/{name}/diff", this::head, "GET /api/tasks/{name}/patch", this::whole);
    }

    private Object head(Call call) throws InterruptedException {
        return read(call, (task, changes, distrust) -> {
            var head = PatchHead.of(changes, SHOWN_BYTES);
            return new Patch(task.name(), call.get("step"), head.text(), head.bytes(),
                    changes.paths().stream().limit(LISTED_FILES).toList(), changes.paths().size(), distrust.reasons());
        });
    }

    /** The parameter {@code yes} overrules the swarm's distrust, and {@code clipboard} asks for a patch that is valid UTF-8. */
    private Object whole(Call call) throws InterruptedException {
        return read(call, (task, changes, distrust) -> {
            if (distrust.exists() && !call.get("yes").equals("true")) {
                throw new SwarmException(ErrorCode.INVALID,
                        "the swarm distrusts this patch: " + String.join(" ", distrust.reasons()));
            }
            var bytes = new ByteArrayOutputStream();
            var writer = new PatchWriter(bytes, prefix(task));
            boolean forClipboard = call.get("clipboard").equals("true");
            (forClipboard ? writer.inUtf8() : writer).write(changes);
            if (!forClipboard && call.get("step").isEmpty()) {
                Jobs.markCollected(swarm.api(), task, JobLabel.FIX);
            }
            return HttpReply.of(200, "application/octet-stream", Buffer.buffer(bytes.toByteArray()));
        });
    }

    /** Git wants paths from the top of the repository, and skips other paths in silence. A job may have got only a folder below that top. */
    private String prefix(NamedTask task) throws InterruptedException {
        var resource = task.resource();
        var folder = resource == null ? null : resource.map("metadata.annotations").get(TaskFolder.ANNOTATION);
        return folder != null && task.submitter().equals(swarm.api().person()) && Files.isDirectory(Path.of(folder))
                ? new UserRepository(Path.of(folder)).prefix()
                : "";
    }

    private Object read(Call call, Use use) throws InterruptedException {
        var task = swarm.task(call.get("name"));
        var step = call.get("step").isEmpty() ? null : call.get("step");
        return swarm.on(() -> {
            try (var stored = new TaskChanges(swarm.memory())) {
                var changes = step == null ? stored.read(task, null) : stored.readIfAny(task, step);
                return use.of(task, changes,
                        changes.isEmpty() ? Distrust.NONE : Distrust.ofPatch(swarm.api(), task, step, changes, true));
            } catch (IOException e) {
                throw new SwarmException(ErrorCode.NOT_FOUND, String.valueOf(e.getMessage()), e);
            }
        }, "memory");
    }
}
