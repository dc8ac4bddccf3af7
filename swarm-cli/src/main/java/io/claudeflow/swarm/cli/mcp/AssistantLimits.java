package io.claudeflow.swarm.cli.mcp;

import static io.claudeflow.swarm.cli.process.Usage.require;

import io.claudeflow.swarm.cli.task.input.PrivateOptions;
import io.claudeflow.swarm.cli.task.submit.TaskRequest;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * What an assistant may reach: the files below one folder, and what the owner has named for borrowing. No tool has an argument that names a Secret.
 *
 * @param folder the one in which the server was started
 */
record AssistantLimits(Path folder, PrivateOptions borrowed) {
    /** Standard input carries the protocol, so no task reads it. */
    void applyTo(TaskRequest request) {
        request.sandbox = true;
        request.model.stdin = false;
        request.inputs.confined = true;
        if (!request.inputs.paths.isEmpty()) {
            request.inputs.named = borrowed;
        }
    }

    /** Resolves a path that exists. Throws Invalid if it leads out of the folder, also through a link. */
    Path inside(String argument, String name) {
        var path = folder.resolve(name).normalize();
        try {
            require(path.startsWith(folder) && path.toRealPath().startsWith(folder.toRealPath()),
                    argument + ": " + name + " is not below " + folder + ", where swarm mcp was started");
            return path;
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID,
                    argument + ": " + (e instanceof NoSuchFileException ? "there is no " : "") + e.getMessage(), e);
        }
    }
}
