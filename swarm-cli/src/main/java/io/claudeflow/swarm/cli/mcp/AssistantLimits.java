package io.claudeflow.swarm.cli.mcp;

import static io.claudeflow.swarm.client.caller.Usage.require;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.input.PrivateOptions;
import io.claudeflow.swarm.jobs.submit.TaskRequest;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What an assistant may read and write: the files below one folder, and what the owner has named for borrowing. No tool has an argument that names a Secret.
 *
 * @param context its working directory is that folder
 * @param network whether the owner has given the tasks the network
 */
record AssistantLimits(CommandContext context, PrivateOptions borrowed, boolean network) {
    static final String NAME_PREFIX = "mcp-";
    /** Cursor sets it to the open folders, separated by commas. */
    private static final String WORKSPACE = "WORKSPACE_FOLDER_PATHS";

    /** Moves a server that was started in the home folder to the editor's first folder, if the editor names one. */
    static CommandContext inProject(CommandContext started) {
        var folders = started.variable(WORKSPACE);
        if (folders == null || !started.containsHome()) {
            return started;
        }
        return Stream.of(folders, folders.split(",", -1)[0])
                .map(name -> started.resolve(Path.of(name)))
                .filter(Files::isDirectory)
                .findFirst()
                .map(project -> new CommandContext(started.terminal(), started.variables(), project))
                .orElse(started);
    }

    /** Throws Invalid if the folder has all of the user's files. */
    Path folder() {
        require(!context.containsHome(), "swarm mcp was started in " + context.directory()
                + ", which would open the whole home folder, so it reads and writes no files; start it in the folder of a project, or set its variable "
                + WORKSPACE + " to that folder");
        return context.directory();
    }

    void applyTo(TaskRequest.Builder request) {
        request.namePrefix = NAME_PREFIX + request.namePrefix;
        request.alwaysBudgeted = true;
        request.sandbox = true;
        request.network = network ? Boolean.TRUE : null;
        request.inputs.confined = true;
        if (!request.inputs.paths.isEmpty()) {
            request.inputs.borrowPaths = borrowed.paths;
            request.inputs.variables = borrowed.variables;
        }
    }

    /** The file for a table. Throws Invalid if it is outside the folder or in .git, or exists, because a person may have edited even an earlier table. */
    TableFile output(String name) {
        var path = folder().resolve(name).normalize();
        var parent = realPath("output",
                inside("output", Objects.requireNonNullElse(path.getParent(), path).toString()));
        require(!(parent + "/").toLowerCase(Locale.ROOT).contains("/.git/"),
                "output: " + name + " is inside .git; choose another folder");
        require(!Files.exists(path, LinkOption.NOFOLLOW_LINKS),
                "output: " + name + " exists already; choose another name");
        return new TableFile(path, false);
    }

    /** Resolves a path that exists. Throws Invalid if it leads out of the folder, also through a link. */
    Path inside(String argument, String name) {
        var folder = folder();
        var path = folder.resolve(name).normalize();
        require(path.startsWith(folder) && realPath(argument, path).startsWith(realPath(argument, folder)),
                argument + ": " + name + " is not below " + folder + ", where swarm mcp was started");
        return path;
    }

    private static Path realPath(String argument, Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID,
                    argument + ": " + (e instanceof NoSuchFileException ? "there is no " : "") + e.getMessage(), e);
        }
    }
}
