package io.claudeflow.swarm.workspace.environment;

import io.claudeflow.swarm.workspace.files.FileTimes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.Folder;
import io.claudeflow.swarm.workspace.files.FolderScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The sources of a repository that are outside a task's inputs. A step gets copies, and its changes to them are no part of its patch. */
public final class Neighbours {
    private final Folder top;
    private final Path work;
    private final Set<Path> borrowed = new HashSet<>();
    private Map<String, FolderScan.Stamp> initial = Map.of();

    /** @param top the step's folder for the top of the repository */
    public Neighbours(Path top, Path work) {
        this.top = new Folder(top);
        this.work = work;
    }

    /** The copies keep the order of their times, and are newer than all build output. Files that the user has deleted since are left out. */
    public void copy(Path root, List<String> paths) throws IOException {
        var user = new Folder(root);
        var files = new TreeMap<String, Path>();
        for (var path : paths) {
            var file = user.resolve(path);
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || Files.isSymbolicLink(file)) {
                files.put(path, file);
            }
        }
        var times = new FileTimes(FileTimes.ranks(files), Set.of());
        for (var file : files.entrySet()) {
            var _ = top.write(file.getKey(), FileVersion.of(file.getValue()), times.of(file.getKey()));
        }
    }

    /** Takes the present state as unchanged, and ignores those borrowed paths from now on. */
    public void begin(List<Path> others) throws IOException {
        borrowed.addAll(others);
        initial = scan();
    }

    /** The files that have been added, changed or deleted since then, relative to the working directory. */
    public List<String> changed() throws IOException {
        return FolderScan.differences(initial, scan())
                .stream()
                .map(path -> work.relativize(top.root().resolve(path)).toString())
                .toList();
    }

    private Map<String, FolderScan.Stamp> scan() throws IOException {
        return FolderScan.of(top.root(), "", (path, ignored) -> !ignored.excludes()
                && !top.root().resolve(path).equals(work) && !borrowed.contains(top.root().resolve(path))).stamps();
    }
}
