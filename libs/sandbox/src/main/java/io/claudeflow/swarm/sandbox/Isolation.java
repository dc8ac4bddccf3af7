package io.claudeflow.swarm.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs a command in a sandbox, or in a mount namespace in which the pod's volumes are at their absolute paths. */
public interface Isolation {
    /** Runs the command unchanged: no isolation is needed, or none is available. */
    Isolation NONE = (command, _, _) -> command;

    /**
     * The command line that runs {@code command} isolated. It ends when the command ends, and is in the same process group. Blocking.
     *
     * @param work   the working directory
     * @param folder for files that are needed while the command runs
     */
    List<String> wrap(List<String> command, Path work, Path folder) throws IOException;

    /** The variables with which that command line has to be started, so that the command gets the given ones. */
    default Map<String, String> variables(Map<String, String> ofCommand) {
        return ofCommand;
    }

    /** How many processes of the sandbox itself may outlast the command for a moment. */
    default int ownProcesses() {
        return 0;
    }

    /** Whether the command has a loopback of its own, so that its ports cannot collide with those of other commands. */
    default boolean hasOwnLoopback() {
        return false;
    }
}
