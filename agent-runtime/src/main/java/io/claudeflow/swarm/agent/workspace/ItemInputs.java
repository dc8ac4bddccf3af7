package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.workspace.files.FileTimes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The files with which the script of an item begins, divided into its own file and those that it shares with the other items. Used on the run's virtual thread.
 *
 * @param all the shared files and its own one
 * @param ownPath null: the item has no file of its own
 */
public record ItemInputs(RunFiles files, NavigableMap<String, FileVersion> all, @Nullable String ownPath) {
    /** Returns null for a step that is no item, or that gets the artifacts of earlier steps. */
    public static @Nullable ItemInputs of(RunFiles files) throws IOException {
        if (!files.items().isItem() || files.getsArtifacts()) {
            return null;
        }
        var all = files.base();
        var ownPath = files.items().ownPath();
        return new ItemInputs(files, all, ownPath != null && all.containsKey(ownPath) ? ownPath : null);
    }

    /** Two items of a task with equal keys share the same files, unless the own file of one of them is among the shared files of the other one. */
    public Object key() {
        return List.of(files.earlierArchives(), ownPath == null, all.size());
    }

    /** Writes the shared files into an empty folder, which is given as a real path. */
    public void writeShared(Path work, FileTimes times) throws IOException {
        var shared = all;
        if (ownPath != null) {
            shared = new TreeMap<>(all);
            shared.remove(ownPath);
        }
        var _ = files.unpack(work, shared, times);
    }
}
