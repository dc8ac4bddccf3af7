package io.claudeflow.swarm.agent.checkpoint;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Lists the regular files below a folder, by relative path, without the checkpoint copies in it. Blocking. */
final class FileTree {
    /**
     * Size and modification time, by which a changed file is recognised unless it was written twice within one tick of the file system's
     * clock.
     */
    record State(long size, FileTime modified) {
        static State of(Path file) throws IOException {
            return of(Files.readAttributes(file, BasicFileAttributes.class));
        }

        private static State of(BasicFileAttributes attributes) {
            return new State(attributes.size(), attributes.lastModifiedTime());
        }
    }

    private FileTree() {}

    /** Lists the files; empty when there are more files or bytes than allowed. Files that are deleted meanwhile are left out. */
    static Optional<Map<Path, State>> of(Path folder, int mostFiles, long mostBytes) throws IOException {
        var files = new TreeMap<Path, State>();
        var bytes = new long[1];
        // Without mount namespaces, a volume's path is a symbolic link, which walkFileTree does not follow.
        var start = folder.toRealPath();
        Files.walkFileTree(start, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path found, BasicFileAttributes attributes) {
                return !found.equals(start) && found.endsWith(FolderCopies.FOLDER)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile()) {
                    files.put(start.relativize(file), State.of(attributes));
                    bytes[0] += attributes.size();
                }
                return files.size() > mostFiles || bytes[0] > mostBytes
                        ? FileVisitResult.TERMINATE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path found, @Nullable IOException failure) throws IOException {
                return failure == null ? FileVisitResult.CONTINUE : visitFileFailed(found, failure);
            }
        });
        return files.size() > mostFiles || bytes[0] > mostBytes ? Optional.empty() : Optional.of(files);
    }
}
