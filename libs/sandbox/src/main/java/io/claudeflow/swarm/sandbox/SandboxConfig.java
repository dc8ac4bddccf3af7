package io.claudeflow.swarm.sandbox;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What all sandboxes of one process share.
 *
 * @param workspace      each step has its own folder below it
 * @param path           the PATH on which bubblewrap and other programs are searched
 * @param privateFolders the user's home and the swarm's data; empty in a container
 * @param machineFolder  the folder that all processes on this machine share
 * @param caBundle       the file with the CA certificates, which commands may read
 * @param tokenFile      a file that commands must not read; null: there is none
 */
public record SandboxConfig(Path workspace, String path, Volumes volumes, List<Path> privateFolders, Path machineFolder,
        Path caBundle, @Nullable Path tokenFile) {}
