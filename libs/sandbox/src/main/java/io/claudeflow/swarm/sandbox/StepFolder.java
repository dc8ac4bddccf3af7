package io.claudeflow.swarm.sandbox;

import io.claudeflow.swarm.workspace.environment.FileTrees;
import io.claudeflow.swarm.workspace.environment.Layout;
import io.claudeflow.swarm.workspace.environment.StepMount;
import io.claudeflow.swarm.workspace.environment.Trash;
import io.claudeflow.swarm.workspace.files.Folder;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The folder of one run of a step, below the agent's workspace: the script, an empty working directory, a home directory, a folder for
 * temporary files, and the result file. Blocking.
 *
 * @param marker a UUID, unique per run
 * @param shortRoot the root, or a link to it if its path is long or has a space
 */
public record StepFolder(Path root, String marker, Path shortRoot, Path work) {
    /** Programs create sockets below $TMPDIR, and the path of a socket has at most 104 bytes. */
    private static final Pattern SHORT = Pattern.compile("[!-~]{1,48}");
    private static final int NAME = 40;
    private static final Pattern UNSAFE = Pattern.compile("[^A-Za-z0-9.-]");
    private static final Pattern ROOT_NAME = Pattern.compile("[\\w.-]+-\\d+-[0-9a-f]{8}");
    private static final Path LINKS = Path.of("/tmp");

    public static StepFolder create(Path workspace, String owner, int attempt, Layout layout, String script)
            throws IOException {
        var marker = UUID.randomUUID().toString();
        var root = Files.createDirectories(workspace.toAbsolutePath().resolve(name(owner, attempt, marker)));
        var folder = new StepFolder(root, marker, shorten(root, marker), root.resolve(layout.work()));
        Files.createDirectory(folder.home());
        Files.createDirectories(folder.work());
        Files.createDirectory(folder.temporary());
        Files.writeString(folder.script(), script);
        return folder;
    }

    /** Gives the folder to another run, with another marker and other paths. Nothing is left at its present paths. */
    public StepFolder renamed(String owner, int attempt) throws IOException {
        removeBesideRoot();
        var next = UUID.randomUUID().toString();
        var moved = Files.move(root, root.resolveSibling(name(owner, attempt, next)), StandardCopyOption.ATOMIC_MOVE);
        return new StepFolder(moved, next, shorten(moved, next), moved.resolve(root.relativize(work)));
    }

    private static String name(String owner, int attempt, String marker) {
        var name = UNSAFE.matcher(owner).replaceAll("_");
        return name.substring(0, Math.min(NAME, name.length())) + "-" + attempt + "-" + marker.substring(0, 8);
    }

    private static Path shorten(Path root, String marker) {
        try {
            return SHORT.matcher(root.toString()).matches()
                    ? root
                    : Files.createSymbolicLink(LINKS.resolve("swarm-" + marker.substring(0, 13)), root);
        } catch (IOException readOnly) {
            return root;
        }
    }

    /** Deletes the folders that a killed agent has left in its workspace, in which nothing runs yet. */
    public static void removeStale(Path workspace) {
        for (var root : FileTrees.children(workspace.toAbsolutePath())) {
            var folder = new StepFolder(root, "", root, root);
            if (ROOT_NAME.matcher(FileTrees.name(root)).matches() && Files.exists(folder.script())) {
                try {
                    folder.remove();
                } catch (IOException e) {
                    // It only takes room, which is no reason to keep the agent from starting.
                }
            }
        }
    }

    /** Deletes the links that killed agents have left: those into this workspace, in which nothing runs yet, and those that lead nowhere. */
    public static void removeStaleLinks(Path workspace) {
        try (var links = Files.newDirectoryStream(LINKS, "swarm-????????-????")) {
            links.forEach(link -> removeIfStale(link, workspace.toAbsolutePath()));
        } catch (IOException | DirectoryIteratorException e) {
            // A folder that cannot be listed has none of our links.
        }
    }

    private static void removeIfStale(Path link, Path workspace) {
        try {
            if (Files.readSymbolicLink(link).startsWith(workspace) || Files.notExists(link)) {
                Files.delete(link);
            }
        } catch (IOException e) {
            // It is no link, belongs to another user, or has just been deleted.
        }
    }

    public Path script() {
        return root.resolve("task.sh");
    }

    /** A time before that of all inputs, which are written after the script and dated back by two seconds. */
    public FileTime beforeSources() throws IOException {
        return FileTime.from(Files.getLastModifiedTime(script()).toInstant().minusSeconds(3));
    }

    public Path home() {
        return root.resolve(Layout.HOME);
    }

    public Path temporary() {
        return shortRoot.resolve("tmp");
    }

    /** What a sandbox shows as /tmp. */
    Path sandboxTemporary() {
        return root.resolve("sandbox-tmp");
    }

    public Path result() {
        return root.resolve("result");
    }

    /** The results of earlier steps. */
    public Path results() {
        return root.resolve("results");
    }

    /** Variables that are too long for a process. */
    public Path variables() {
        return root.resolve("variables");
    }

    /** The data of the last checkpoint. */
    public Path checkpoint() {
        return root.resolve("checkpoint");
    }

    /** Deletes the folder; throws for the first file that cannot be deleted. */
    public void remove() throws IOException {
        removeBesideRoot();
        new Folder(root).remove();
    }

    /** The same in the background. */
    public void discard(Trash trash) throws IOException {
        removeBesideRoot();
        trash.discard(root);
    }

    private void removeBesideRoot() throws IOException {
        if (!shortRoot.equals(root)) {
            Files.deleteIfExists(shortRoot);
        }
        // Most steps have none, and this call finds that out without an exception.
        if (Files.exists(StepMount.layers(root))) {
            FileTrees.remove(StepMount.layers(root));
        }
    }
}
