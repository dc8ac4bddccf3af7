package io.claudeflow.swarm.agent.checkpoint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The newest complete copy of a folder, with which its files are compared. Blocking. */
final class PreviousCopy {
    /**
     * A file that was modified this shortly before its copy may have changed again without a new modification time, so its content is
     * compared.
     */
    private static final Duration TICK = Duration.ofSeconds(1);

    private final Path root;
    private final Map<Path, FileTree.State> copies;
    private final FileTime settled;

    PreviousCopy(Path root) throws IOException {
        this.root = root;
        this.copies = FileTree.of(root, Integer.MAX_VALUE, Long.MAX_VALUE).orElseThrow();
        this.settled = FileTime.from(Files.getLastModifiedTime(root).toInstant().minus(TICK));
    }

    /** The copy of a file; null when it has none. */
    @Nullable
    Path file(Path name) {
        return copies.get(name) == null ? null : root.resolve(name);
    }

    /** Whether the copy has exactly these files, and none of them needs a new copy. */
    boolean isCurrent(Map<Path, FileTree.State> files, Path folder) throws IOException {
        if (!files.keySet().equals(copies.keySet())) {
            return false;
        }
        for (var name : files.keySet()) {
            if (unchanged(name, files, folder) == null) {
                return false;
            }
        }
        return true;
    }

    /** The copy of a file when it is still valid: the content is the same, or the file is empty and the copy is not. Otherwise null. */
    @Nullable
    Path unchanged(Path name, Map<Path, FileTree.State> files, Path folder) throws IOException {
        var copy = copies.get(name);
        var now = files.get(name);
        if (copy == null || now == null) {
            return null;
        }
        boolean cutOff = now.size() == 0 && copy.size() > 0;
        return cutOff || now.size() == copy.size() && same(name, now, copy, folder) ? root.resolve(name) : null;
    }

    private boolean same(Path name, FileTree.State now, FileTree.State copy, Path folder) throws IOException {
        if (now.modified().equals(copy.modified()) && now.modified().compareTo(settled) < 0) {
            return true;
        }
        try {
            return Files.mismatch(folder.resolve(name), root.resolve(name)) == -1;
        } catch (NoSuchFileException gone) {
            return false;
        }
    }
}
