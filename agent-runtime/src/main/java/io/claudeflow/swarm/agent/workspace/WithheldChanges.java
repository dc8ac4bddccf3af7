package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.mesh.artifact.ArtifactFiles;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.WorkingCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Takes the changes and the artifacts of earlier steps out of a working copy for a while, so that a set-up can have the network without running what a
 * model has written. Use it only while the step has no process.
 */
public final class WithheldChanges {
    private final RunFiles files;
    private final WorkingCopy copy;
    private final Changes changes;
    private final Path store;
    private final List<String> artifacts = new ArrayList<>();
    /** The time of access of each file that is back in its unchanged version. */
    private final Map<String, FileTime> unchanged = new TreeMap<>();

    /**
     * @param store an empty folder on the same file system, which no command can see
     * @param early the time for the unchanged files, so that build tools take the restored changes for newer
     */
    public WithheldChanges(RunFiles files, WorkingCopy copy, Path store, FileTime early) throws IOException {
        this.files = files;
        this.copy = copy;
        this.store = store;
        changes = files.earlier();
        for (var artifact : ArtifactFiles.find(copy.folder().root(), files.artifactPaths())) {
            var path = artifact.toString();
            if (!copy.isUntouched(path, files.base().get(path))) {
                Files.move(copy.folder().resolve(path), store.resolve(String.valueOf(artifacts.size())));
                artifacts.add(path);
            }
        }
        new Changes(changes.after(), changes.before()).applyTo(copy.folder());
        for (var path : changes.before().keySet()) {
            var file = copy.folder().resolve(path);
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                // Linux records the next read of a file whose time of access is not after its time of change.
                times(file).setTimes(early, early, null);
                unchanged.put(path, times(file).readAttributes().lastAccessTime());
            }
        }
        copy.begin(files.state(copy));
    }

    /**
     * Names a changed file whose unchanged version has been read, so that what the set-up has built from it is outdated. A file system that records no
     * reads gives none. Call it before {@link #restore}.
     */
    public Optional<String> readMeanwhile() throws IOException {
        for (var entry : unchanged.entrySet()) {
            var file = copy.folder().resolve(entry.getKey());
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    && !times(file).readAttributes().lastAccessTime().equals(entry.getValue())) {
                return Optional.of(entry.getKey());
            }
        }
        return Optional.empty();
    }

    private static BasicFileAttributeView times(Path file) {
        return Files.getFileAttributeView(file, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    }

    /** Puts the changes and the artifacts back. */
    public void restore() throws IOException {
        changes.applyTo(copy.folder());
        for (int at = 0; at < artifacts.size(); at++) {
            var file = copy.folder().resolve(artifacts.get(at));
            Files.createDirectories(file.resolveSibling(""));
            Files.deleteIfExists(file);
            Files.move(store.resolve(String.valueOf(at)), file);
        }
        copy.begin(files.state(copy));
    }
}
