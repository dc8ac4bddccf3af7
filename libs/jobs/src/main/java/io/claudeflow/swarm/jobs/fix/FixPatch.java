package io.claudeflow.swarm.jobs.fix;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.patch.TaskChanges;
import io.claudeflow.swarm.jobs.patch.WorkingTree;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.PatchWriter;
import io.claudeflow.swarm.workspace.input.UserRepository;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The patch of a fix job. Its content is in a temporary folder until the patch is closed. Blocks. */
public final class FixPatch implements Closeable {
    private final FixOutcome.Ended ended;
    private final TaskChanges stored;
    private final Changes changes;

    private FixPatch(FixOutcome.Ended ended, @Nullable String step) throws IOException, InterruptedException {
        this.ended = ended;
        try (var api = KubeApi.open(ended.target()); var memory = Services.memory(api, ended.task().swarm())) {
            stored = new TaskChanges(memory);
            try {
                changes = stored.read(ended.task(), step);
            } catch (IOException | InterruptedException | RuntimeException e) {
                stored.close();
                throw e;
            }
        }
    }

    public static FixPatch download(FixOutcome.Patch outcome) throws IOException, InterruptedException {
        return new FixPatch(outcome.ended(), null);
    }

    /** Apply this patch only after a person has read it and has agreed. */
    public static FixPatch downloadDistrusted(FixOutcome.DistrustedPatch outcome)
            throws IOException, InterruptedException {
        return new FixPatch(outcome.ended(), null);
    }

    /** The check fails with this patch, so apply it only after a person has agreed. */
    public static FixPatch downloadUnfinished(FixOutcome.Unfinished outcome) throws IOException, InterruptedException {
        return new FixPatch(outcome.ended(), outcome.candidate());
    }

    /** The paths of the files that the patch adds, changes or deletes. */
    public List<String> files() {
        return List.copyOf(changes.paths());
    }

    /** Writes the patch in the format of {@code git apply}. */
    public void writeTo(OutputStream out) throws IOException, InterruptedException {
        var folder = ended.folder();
        new PatchWriter(out, folder == null ? "" : new UserRepository(folder).prefix()).write(changes);
    }

    /**
     * Writes all files of the patch into the job's folder, and lets the task expire. If a file has changed since the task began, no file is written,
     * and the exception names that file. Throws Invalid for a job that has worked on a repository on a server.
     */
    public void apply(Listener listener) throws IOException {
        var folder = ended.folder();
        if (folder == null) {
            throw new SwarmException(ErrorCode.INVALID,
                    ended.task().name() + " has not got the files of a folder, so its patch cannot be applied to one");
        }
        new WorkingTree(folder).applyAndSay(changes, listener);
        // A patch that was only written out may still be declined, so only an applied patch counts as collected.
        try (var api = KubeApi.open(ended.target())) {
            Jobs.markCollected(api, ended.task(), JobLabel.FIX);
        }
    }

    @Override
    public void close() throws IOException {
        stored.close();
    }
}
