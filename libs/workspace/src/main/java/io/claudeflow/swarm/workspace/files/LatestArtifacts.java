package io.claudeflow.swarm.workspace.files;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/** Chooses the entries that count among the archives of a task. Ask it about each entry, and begin with the archive that was stored last. */
public final class LatestArtifacts implements Predicate<String> {
    /** An empty folder below this one says that its step has deleted the file with that path. It is a stored format. */
    private static final String DELETED = ".swarm-deleted/";

    private final Set<String> settled = new HashSet<>();
    private final Set<String> chosen = new HashSet<>();
    private final Set<String> replaced = new HashSet<>();

    /** The name of the entry that deletes a file. */
    public static String deletion(Path file) {
        return DELETED + file + "/";
    }

    @Override
    public boolean test(String entry) {
        if (entry.endsWith("/")) {
            if (entry.startsWith(DELETED) && !entry.equals(DELETED)) {
                settled.add(entry.substring(DELETED.length(), entry.length() - 1));
            }
            return false;
        }
        if (chosen.contains(entry)) {
            replaced.add(entry);
        }
        return settled.add(entry) && chosen.add(entry);
    }

    /** How many of the chosen files several steps have produced. */
    public int replaced() {
        return replaced.size();
    }
}
