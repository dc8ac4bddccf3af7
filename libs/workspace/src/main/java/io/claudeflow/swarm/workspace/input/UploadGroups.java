package io.claudeflow.swarm.workspace.input;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Divides a large project into several uploads, so that a change of one file leaves the others as the swarm has them. The group of a file
 * depends only on its path and on whether it is large, so new and deleted files move no others.
 */
public final class UploadGroups {
    private static final long MIN_PROJECT_BYTES = 8 << 20;
    /** Such files seldom change, so they are kept apart from the sources. */
    private static final long LARGE_FILE_BYTES = 256 << 10;
    private static final int SMALL_GROUPS = 7;
    private static final int LARGE_GROUPS = 7;

    private UploadGroups() {}

    /** @param room how many further inputs the task can have */
    public static List<SortedMap<String, FileVersion>> of(SortedMap<String, FileVersion> files, int room) {
        if (room < SMALL_GROUPS + LARGE_GROUPS
                || files.values().stream().mapToLong(FileVersion::size).sum() < MIN_PROJECT_BYTES) {
            return List.of(files);
        }
        var groups = new TreeMap<Integer, SortedMap<String, FileVersion>>();
        files.forEach((path, file) -> groups.computeIfAbsent(group(path, file), _ -> new TreeMap<>()).put(path, file));
        return List.copyOf(groups.values());
    }

    private static int group(String path, FileVersion file) {
        return file.size() < LARGE_FILE_BYTES
                ? Math.floorMod(path.hashCode(), SMALL_GROUPS)
                : SMALL_GROUPS + Math.floorMod(path.hashCode(), LARGE_GROUPS);
    }
}
