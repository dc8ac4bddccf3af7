package io.claudeflow.swarm.jobs.submit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Progress;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.input.Uploader;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.workspace.borrow.Borrowing;
import io.claudeflow.swarm.workspace.borrow.ShellState;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.input.InputFiles;
import io.claudeflow.swarm.workspace.input.UploadGroups;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link TaskRequest} for the files of a task, and for what the task borrows from the machine of a local swarm.
 *
 * @param borrow null: a task borrows if it runs commands and has no items
 * @param borrowPaths private files that the task may borrow too
 * @param variables the names of the caller's variables that the task's commands get
 * @param confined whether nothing is borrowed from above the caller's folder, unless it is named
 */
public record InputRequest(List<Path> paths, @Nullable Boolean borrow, List<Path> borrowPaths, List<String> variables,
        boolean confined) {
    /** The limit of {@code spec.inputs}. */
    private static final int MAX_INPUTS = 16;

    public InputRequest {
        paths = List.copyOf(paths);
        borrowPaths = List.copyOf(borrowPaths);
        variables = List.copyOf(variables);
    }

    /** Collects the fields of a {@link InputRequest}. One thread uses a builder. */
    public static final class Builder {
        public List<Path> paths = List.of();
        public @Nullable Boolean borrow;
        public List<Path> borrowPaths = List.of();
        public List<String> variables = List.of();
        public boolean confined;

        public InputRequest build() {
            return new InputRequest(paths, borrow, borrowPaths, variables, confined);
        }
    }

    /** Throws Invalid if other options need inputs. */
    public boolean given() {
        if (namesPrivate() && (paths.isEmpty() || Boolean.FALSE.equals(borrow))) {
            throw new SwarmException(ErrorCode.INVALID,
                    "--borrow-path and --env need --input, also with --from, and do not go with --no-borrow");
        }
        return !paths.isEmpty();
    }

    private boolean namesPrivate() {
        return !borrowPaths.isEmpty() || !variables.isEmpty();
    }

    public InputFiles read(Caller caller) throws InterruptedException {
        return new InputFiles(caller.directory(), paths);
    }

    /** Uploads the files, and adds them to the inputs of that spec. */
    public static void upload(InputFiles inputs, ObjectNode spec, KubeApi api, KubeObject cluster, Listener listener)
            throws InterruptedException {

        listener.say("inputs: " + Phrases.counted(inputs.origins().size(), "file") + ", "
                + Progress.size(inputs.files().values().stream().mapToLong(FileVersion::size).sum())
                + inputs.remarks());
        // Each of many items would pay for joining the uploads.
        var groups = UploadGroups.of(inputs.archive(), hasItems(spec) ? 1 : MAX_INPUTS - spec.path("inputs").size());
        try (var memory = Services.memory(api, cluster)) {
            for (var name : new Uploader(memory, listener).upload(groups)) {
                spec.withArrayProperty("inputs").addObject().put("upload", name);
            }
        }
    }

    private static boolean hasItems(ObjectNode spec) {
        return spec.path("subtasks")
                .valueStream()
                .anyMatch(subtask -> subtask.has("items") || subtask.has("itemsFrom"));
    }

    /**
     * Adds the field {@code borrow} to that spec if it applies. Each of many items would pay for a copy of the dependencies.
     *
     * @param runsCommands false for a prompt without a shell and a check
     */
    public void borrow(InputFiles inputs, ObjectNode spec, boolean runsCommands, KubeTarget target,
            Caller caller)
            throws InterruptedException {
        var local = target.localSwarm();
        Usage.require(local.isPresent() || !Boolean.TRUE.equals(borrow),
                "--borrow needs a local swarm; on a cluster, install dependencies with --setup");
        Usage.require(local.isPresent() || !namesPrivate(),
                "--borrow-path and --env need a local swarm; on a cluster, put such files among the inputs, and give variables from a Secret with spec.environment of a manifest");
        if (local.isEmpty() || !Objects.requireNonNullElse(borrow, namesPrivate() || runsCommands && !hasItems(spec))) {
            return;
        }
        try {
            var borrowing = new Borrowing(new ShellState(caller.home(), caller.directory(), caller.variables()),
                    inputs,
                    new Borrowing.Options(borrowPaths, variables, confined, local.get().path()));
            spec.put("borrow", borrowing.list().store(local.get().path()));
            borrowing.summary(spec.hasNonNull("setup")).forEach(caller.listener()::say);
        } catch (IOException | UncheckedIOException e) {
            throw new SwarmException(ErrorCode.INVALID,
                    "the installed dependencies cannot be borrowed (" + e + "); use --no-borrow, or --setup with it",
                    e);
        }
    }

    /** Whether the task must not keep what an earlier one has borrowed. */
    public boolean replacesBorrowed() {
        return given() || Boolean.FALSE.equals(borrow);
    }
}
