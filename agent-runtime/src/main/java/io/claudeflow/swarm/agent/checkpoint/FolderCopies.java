package io.claudeflow.swarm.agent.checkpoint;

import io.claudeflow.swarm.kit.io.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The copies of one folder's regular files, stored in {@value #FOLDER} within it as {@code <owner>/<number>}: the newest copy and the one
 * before. A copy is written under a temporary name, forced to disk and then renamed, so that there is a complete one at any moment. Links
 * and other special files are not copied.
 *
 * <p>Scripts write files in place ({@code echo 5 > state} empties the file first), which has three consequences. A copy shares no blocks
 * with the original file; a file that has not changed since the previous copy is a hard link to that copy, if the file system supports
 * links. For a file that is empty while its previous copy is not, the previous copy is kept. A file that is written while it is copied is
 * copied again, {@value #TRIES} times at most, and then taken as it is.
 *
 * <p>Limits: a folder of more than {@value #MAX_FILES} files or {@value #MAX_MEBIBYTES} MiB is not copied. At most two complete copies and
 * an unfinished one take up space at a time; when the disk is too small for that, the copy fails and the previous ones are kept. Copies of
 * other owners are deleted a week after their last change. Blocking; one thread at a time.
 */
final class FolderCopies {
    static final String FOLDER = ".swarm-checkpoint";
    static final int MAX_FILES = 2_000;
    static final int MAX_MEBIBYTES = 256;
    private static final int TRIES = 3;
    private static final int KEPT = 2;
    private static final String NEW = "new-";
    private static final Duration FORGOTTEN = Duration.ofDays(7);

    private final Path path;
    private final Path all;
    private final Path copies;

    FolderCopies(Path path, String owner) {
        this.path = path;
        this.all = path.resolve(FOLDER);
        this.copies = all.resolve(owner.replaceAll("[^A-Za-z0-9.-]", "_"));
    }

    Path path() {
        return path;
    }

    CopyResult copy() throws IOException {
        if (!Files.exists(path)) {
            return new CopyResult.Unchanged(0);
        } else if (!Files.isDirectory(path)) {
            return new CopyResult.Refused(path + " is not a folder; name the folder that it lies in");
        }
        var source = FileTree.of(path, MAX_FILES, (long) MAX_MEBIBYTES << 20);
        if (source.isEmpty()) {
            return new CopyResult.Refused(path + " has more than " + MAX_FILES + " files or " + MAX_MEBIBYTES
                    + " MiB; name a folder that has the state alone");
        }
        var files = source.get();
        var numbers = numbers();
        var previous = numbers.isEmpty() ? null : new PreviousCopy(copies.resolve(numbers.last().toString()));
        boolean changed = previous == null ? !files.isEmpty() : !previous.isCurrent(files, path);
        if (!changed) {
            return new CopyResult.Unchanged(files.size());
        }
        publish(files, previous, numbers.isEmpty() ? 1 : numbers.last() + 1);
        return new CopyResult.Taken();
    }

    private void publish(Map<Path, FileTree.State> files, @Nullable PreviousCopy previous, long number)
            throws IOException {
        Files.createDirectories(copies);
        var fresh = copies.resolve(NEW + UUID.randomUUID());
        try {
            Files.createDirectory(fresh);
            for (var file : files.keySet()) {
                var kept = previous == null ? null : previous.unchanged(file, files, path);
                write(path.resolve(file), fresh.resolve(file), kept, previous == null ? null : previous.file(file));
            }
            DurableFiles.folders(fresh);
            Files.move(fresh, copies.resolve(Long.toString(number)), StandardCopyOption.ATOMIC_MOVE);
            Fsync.force(copies);
            Fsync.force(all);
            Fsync.force(path);
        } catch (IOException e) {
            DurableFiles.removeIfPossible(fresh);
            throw e;
        }
        prune();
    }

    private static void write(Path from, Path to, @Nullable Path unchanged, @Nullable Path previous)
            throws IOException {
        Files.createDirectories(to.getParent());
        if (unchanged != null) {
            link(unchanged, to);
            return;
        }
        try {
            for (int attempt = 1; attempt <= TRIES; attempt++) {
                var before = FileTree.State.of(from);
                Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
                if (before.equals(FileTree.State.of(from))) {
                    break;
                }
            }
        } catch (NoSuchFileException gone) {
            // The file was moved or deleted since it was listed; its previous copy is better than none.
            Files.deleteIfExists(to);
            if (previous != null) {
                link(previous, to);
            }
            return;
        }
        if (previous != null && Files.size(to) == 0 && Files.size(previous) > 0) {
            Files.delete(to);
            link(previous, to);
        } else {
            Fsync.force(to);
        }
    }

    /** Copies are never modified, so two of them can share a file by a hard link. */
    private static void link(Path previous, Path to) throws IOException {
        try {
            Files.createLink(to, previous);
        } catch (UnsupportedOperationException | IOException noLinks) {
            Files.copy(previous, to, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
            Fsync.force(to);
        }
    }

    int restore() throws IOException {
        var numbers = numbers();
        if (numbers.isEmpty()) {
            return 0;
        }
        var previous = copies.resolve(numbers.last().toString());
        int restored = 0;
        for (var file : FileTree.of(previous, Integer.MAX_VALUE, Long.MAX_VALUE).orElseThrow().keySet()) {
            var target = path.resolve(file);
            var copy = previous.resolve(file);
            boolean missing = !Files.exists(target);
            if (missing || Files.isRegularFile(target) && Files.size(target) == 0 && Files.size(copy) > 0) {
                Files.createDirectories(target.getParent());
                var fresh = copies.resolve(NEW + UUID.randomUUID());
                Files.copy(copy, fresh, StandardCopyOption.COPY_ATTRIBUTES);
                Fsync.force(fresh);
                Files.move(fresh, target, StandardCopyOption.ATOMIC_MOVE);
                restored++;
            }
        }
        return restored;
    }

    /** The numbers of the complete copies. */
    private TreeSet<Long> numbers() throws IOException {
        var numbers = new TreeSet<Long>();
        refuseLink(all);
        refuseLink(copies);
        for (var copy : DurableFiles.list(copies)) {
            var name = copy.getFileName().toString();
            if (name.matches("[0-9]{1,18}")) {
                refuseLink(copy);
                numbers.add(Long.parseLong(name));
            }
        }
        return numbers;
    }

    /** A sandboxed step that shares the volume could otherwise make the agent copy or delete hidden files. */
    private static void refuseLink(Path folder) throws IOException {
        if (Files.isSymbolicLink(folder)) {
            throw new IOException(folder + " is a symbolic link; delete it");
        }
    }

    /** Deletes old copies. What cannot be deleted now is tried again after the next copy. */
    private void prune() throws IOException {
        var kept = numbers().descendingSet().stream().limit(KEPT).map(String::valueOf).toList();
        for (var copy : DurableFiles.list(copies)) {
            if (!kept.contains(copy.getFileName().toString())) {
                DurableFiles.removeIfPossible(copy);
            }
        }
        var longAgo = Instant.now().minus(FORGOTTEN);
        for (var other : DurableFiles.list(all)) {
            if (!other.equals(copies) && Files.getLastModifiedTime(other).toInstant().isBefore(longAgo)) {
                DurableFiles.removeIfPossible(other);
            }
        }
    }
}
