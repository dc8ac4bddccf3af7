package io.claudeflow.swarm.cli.task.input;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Progress;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.target.KubeTarget;
import io.claudeflow.swarm.client.task.Services;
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
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for the inputs of a task, and for what it borrows. */
public final class InputOptions {
    /** The limit of {@code spec.inputs}. */
    private static final int MAX_INPUTS = 16;

    @Option(names = "--input", paramLabel = "PATH", description = "A file or folder for the working directory of every step; may be repeated. The rules of .gitignore and .swarmignore apply.")
    public List<Path> paths = List.of();

    @Option(names = "--borrow", negatable = true, description = "On a local swarm, let commands use the toolchains and dependencies that are installed for the inputs. Default: on, unless the task has items.")
    public @Nullable Boolean borrow;

    @Mixin
    public PrivateOptions named = new PrivateOptions();

    @Option(names = "--confined", hidden = true, description = "Borrow nothing from above the current folder unless it is named.")
    public boolean confined;

    /** Throws Invalid if other options need inputs. */
    public boolean given() {
        if (named.given() && (paths.isEmpty() || Boolean.FALSE.equals(borrow))) {
            throw new SwarmException(ErrorCode.INVALID,
                    "--borrow-path and --env need --input, also with --from, and do not go with --no-borrow");
        }
        return !paths.isEmpty();
    }

    public InputFiles read(CommandContext context) throws InterruptedException {
        return new InputFiles(context.directory(), paths);
    }

    /** Uploads the files, and adds them to the inputs of that spec. */
    public static void upload(InputFiles inputs, ObjectNode spec, KubeApi api, KubeObject cluster, Terminal terminal)
            throws InterruptedException {

        terminal.say("inputs: " + Phrases.counted(inputs.origins().size(), "file") + ", "
                + Progress.size(inputs.files().values().stream().mapToLong(FileVersion::size).sum())
                + inputs.remarks());
        // Each of many items would pay for joining the uploads.
        var groups = UploadGroups.of(inputs.archive(), hasItems(spec) ? 1 : MAX_INPUTS - spec.path("inputs").size());
        try (var memory = Services.memory(api, cluster)) {
            for (var name : new Uploader(memory, cluster, terminal).upload(groups)) {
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
            CommandContext context)
            throws InterruptedException {
        var local = target.localSwarm();
        Usage.require(local.isPresent() || !Boolean.TRUE.equals(borrow),
                "--borrow needs a local swarm; on a cluster, install dependencies with --setup");
        Usage.require(local.isPresent() || !named.given(),
                "--borrow-path and --env need a local swarm; on a cluster, put such files among the inputs, and give variables from a Secret with spec.environment of a manifest");
        if (local.isEmpty() || !Objects.requireNonNullElse(borrow, named.given() || runsCommands && !hasItems(spec))) {
            return;
        }
        try {
            var borrowing = new Borrowing(new ShellState(context.home(), context.directory(), context.variables()),
                    inputs,
                    new Borrowing.Options(named.paths, named.variables, confined, local.get().path()));
            spec.put("borrow", borrowing.list().store(local.get().path()));
            borrowing.summary(spec.hasNonNull("setup")).forEach(context.terminal()::say);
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
