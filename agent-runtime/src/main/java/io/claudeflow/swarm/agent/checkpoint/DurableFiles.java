package io.claudeflow.swarm.agent.checkpoint;

import io.claudeflow.swarm.kit.io.Fsync;
import io.claudeflow.swarm.workspace.environment.FileTrees;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Forces files and folders to disk (fsync), so that they survive a power failure. Blocking. */
final class DurableFiles {
    private DurableFiles() {}

    /** Forces the entries of a folder and of all folders below it to disk. */
    static void folders(Path folder) throws IOException {
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult postVisitDirectory(Path found, @Nullable IOException failure) throws IOException {
                Fsync.force(found);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** The entries of a folder; empty when the folder does not exist. */
    static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var found = Files.list(folder)) {
            return found.toList();
        }
    }

    /** Deletes a directory tree as far as possible. */
    static void removeIfPossible(Path root) {
        try {
            FileTrees.remove(root);
        } catch (IOException left) {
            // What could not be deleted does no harm, and is deleted after the next copy.
        }
    }
}
