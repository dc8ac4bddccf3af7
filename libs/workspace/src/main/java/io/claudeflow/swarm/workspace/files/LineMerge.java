package io.claudeflow.swarm.workspace.files;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The merge of two changes that began with the same files. Only files that both have changed are read.
 *
 * @param merged both changes together; a path with a conflict is as in {@code ours}
 * @param conflicts the sorted paths at which the change of {@code theirs} is left out
 */
public record LineMerge(Changes merged, List<String> conflicts) {
    /** Changes neither argument. Blocks while it reads the files. */
    public static LineMerge of(Changes ours, Changes theirs) throws IOException {
        var merged = new Changes(new TreeMap<>(ours.before()), new TreeMap<>(ours.after()));
        var conflicts = new ArrayList<String>();
        // Deletions come first, because a deletion may make room for a file or a folder of the same name.
        for (var deleted : theirs.before().entrySet()) {
            var path = deleted.getKey();
            if (theirs.after().containsKey(path)) {
                continue;
            }
            if (merged.after().containsKey(path)) {
                conflicts.add(path);
            } else {
                merged.before().putIfAbsent(path, deleted.getValue());
            }
        }
        for (var written : theirs.after().entrySet()) {
            if (!write(merged, written.getKey(), theirs, written.getValue())) {
                conflicts.add(written.getKey());
            }
        }
        return new LineMerge(merged, conflicts.stream().sorted().toList());
    }

    /** Returns false for a conflict. */
    private static boolean write(Changes merged, String path, Changes theirs, FileVersion theirVersion)
            throws IOException {
        var base = theirs.before().get(path);
        var ourVersion = merged.after().get(path);
        if (ourVersion != null) {
            var ourBase = merged.before().get(path);
            var both = FileMerge.of(FileVersion.same(base, ourBase) ? base : null, ourVersion, theirVersion);
            if (both.isPresent()) {
                merged.put(path, ourBase, both.get());
            }
            return both.isPresent();
        }
        if (merged.before().containsKey(path) || FileMerge.obstacle(merged.after(), path).isPresent()) {
            return false;
        }
        merged.before().compute(path, (_, _) -> base);
        merged.after().put(path, theirVersion);
        return true;
    }
}
