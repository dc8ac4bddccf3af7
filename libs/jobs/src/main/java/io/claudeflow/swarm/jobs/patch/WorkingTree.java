package io.claudeflow.swarm.jobs.patch;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.Folder;
import io.claudeflow.swarm.workspace.input.InputFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Writes all files of a patch into the user's folder, or none. It does not use git, so filters and subfolders do not matter. */
public final class WorkingTree {
    private final Folder folder;

    private record Move(Path from, Path to) {}

    public WorkingTree(Path root) {
        folder = new Folder(root);
    }

    /** Applies the patch unless the folder has it already, and says which of the two it was. */
    public void applyAndSay(Changes changes, Listener listener) throws IOException {
        if (differing(changes, changes.after()).isEmpty()) {
            listener.say("The files have this patch already.");
        } else {
            apply(changes);
            listener.say("Applied the patch to " + Phrases.counted(changes.paths().size(), "file") + ".");
        }
    }

    /** Fails with the names of the files that are no longer as the task has found them. Ctrl-C waits for the last file. */
    void apply(Changes changes) throws IOException {
        var written = new Semaphore(0);
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(written::acquireUninterruptibly));
        } catch (IllegalStateException signalled) {
            throw new IOException("the command was interrupted before it changed a file", signalled);
        }
        try {
            write(changes);
        } finally {
            written.release();
        }
    }

    private void write(Changes changes) throws IOException {
        // The new files are complete before an old one is touched, so a full disk loses nothing.
        var staging = new Folder(Files.createTempDirectory(folder.root(), ".swarm-apply-"));
        var done = new ArrayList<Move>();
        try {
            for (var file : changes.after().entrySet()) {
                staging.write("new/" + file.getKey(), file.getValue());
            }
            requireUnedited(changes);
            replace(changes, staging, done);
        } catch (IOException e) {
            undo(done, staging);
            staging.remove();
            throw new IOException("no file was written, because "
                    + (e instanceof FileSystemException failure
                            ? failure.getFile() + " cannot be replaced (" + e.getClass().getSimpleName() + ")"
                            : e.getMessage()),
                    e);
        }
        staging.remove();
    }

    /** The paths of a patch whose files are not in these versions. */
    private List<String> differing(Changes changes, Map<String, FileVersion> versions) throws IOException {
        var paths = new ArrayList<String>();
        for (var path : changes.paths()) {
            if (!FileVersion.same(current(path, changes), versions.get(path))) {
                paths.add(path);
            }
        }
        return paths;
    }

    private void requireUnedited(Changes changes) throws IOException {
        var edited = differing(changes, changes.before());
        if (!edited.isEmpty()) {
            throw new IOException(InputFiles.some(InputFiles.NAMED, edited) + (edited.size() == 1 ? " has" : " have")
                    + " changed since the task began, or the task did not get " + (edited.size() == 1 ? "it" : "them"));
        }
    }

    /** Null if there is no such file, which includes a path below a link that the patch replaces with a folder. */
    private @Nullable FileVersion current(String path, Changes changes) throws IOException {
        for (var parent = Path.of(path).getParent(); parent != null; parent = parent.getParent()) {
            if (changes.before().containsKey(parent.toString())) {
                return null;
            }
        }
        var file = folder.resolve(path);
        return Files.isSymbolicLink(file) || Files.isRegularFile(file) ? FileVersion.of(file) : null;
    }

    private void replace(Changes changes, Folder staging, List<Move> done) throws IOException {
        for (var path : changes.before().keySet()) {
            var file = folder.resolve(path);
            var next = changes.after().get(path);
            if (next != null && next.mode() != FileVersion.Mode.LINK && !Files.isSymbolicLink(file)) {
                keepPermissions(file, staging.resolve("new/" + path), next.mode());
            }
            done.add(move(file, staging.resolve("old/" + path)));
        }
        for (var path : changes.after().keySet()) {
            done.add(move(staging.resolve("new/" + path), folder.resolve(path)));
        }
        for (var path : changes.before().keySet()) {
            // As git does, this removes the folders that a deletion has emptied.
            var parent = folder.root().resolve(path).getParent();
            while (parent != null && !changes.after().containsKey(path) && isRealFolder(parent)
                    && parent.toFile().delete()) {
                parent = parent.getParent();
            }
        }
    }

    private boolean isRealFolder(Path path) throws IOException {
        return Files.isDirectory(path)
                && path.toRealPath().equals(folder.root().toRealPath().resolve(folder.root().relativize(path)));
    }

    /** A patch knows only whether a file is executable. A private file stays private. */
    private static void keepPermissions(Path old, Path next, FileVersion.Mode mode) throws IOException {
        var permissions = PosixFilePermissions.toString(Files.getPosixFilePermissions(old));
        if (FileVersion.of(old).mode() != mode) {
            permissions = mode == FileVersion.Mode.EXECUTABLE
                    ? permissions.replaceAll("(r.)-", "$1x")
                    : permissions.replace('x', '-');
        }
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString(permissions));
    }

    /** Moves a file. The file takes the place of a folder only if the folder contains no files. */
    private static Move move(Path from, Path to) throws IOException {
        if (Files.isDirectory(to, LinkOption.NOFOLLOW_LINKS)) {
            try (var inside = Files.walk(to)) {
                if (inside.allMatch(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))) {
                    new Folder(to).remove();
                }
            } catch (UncheckedIOException e) {
                throw new IOException(to + " cannot be read", e);
            }
        }
        Files.createDirectories(to.resolveSibling(""));
        Files.move(from, to);
        return new Move(from, to);
    }

    private static void undo(List<Move> done, Folder staging) throws IOException {
        try {
            for (var move : done.reversed()) {
                var _ = move(move.to(), move.from());
            }
        } catch (IOException e) {
            throw new IOException("the patch was written only in part (" + e + "); the earlier files are in "
                    + staging.root().resolve("old"), e);
        }
    }
}
