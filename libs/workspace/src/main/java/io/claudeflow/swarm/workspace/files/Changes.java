package io.claudeflow.swarm.workspace.files;

import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Files before and after a change. A new file has no version before, and a deleted one has none after. As an archive, which is a stored format,
 * the old versions are below {@code a/} and the new ones below {@code b/}. Readers of the changes ignore all other entries.
 */
public record Changes(NavigableMap<String, FileVersion> before, NavigableMap<String, FileVersion> after) {
    /** In the upload of {@code spec.continues}: the name of the conversation beside the changes. */
    public static final String CONVERSATION = "conversation.json";
    /** The folder of a working copy with the reminders of a merge's conflicts. The user has no such files. */
    public static final String REMINDERS = ".swarm-merge/undecided/";

    public Changes() {
        this(new TreeMap<>(), new TreeMap<>());
    }

    public static Changes of(Map<String, FileVersion> archive) {
        var changes = new Changes();
        archive.forEach((name, version) -> {
            if (name.startsWith("a/") || name.startsWith("b/")) {
                (name.startsWith("a/") ? changes.before : changes.after).put(name.substring(2), version);
            }
        });
        return changes;
    }

    public NavigableMap<String, FileVersion> archive() {
        var archive = new TreeMap<String, FileVersion>();
        before.forEach((path, version) -> archive.put("a/" + path, version));
        after.forEach((path, version) -> archive.put("b/" + path, version));
        return archive;
    }

    public NavigableSet<String> paths() {
        var paths = new TreeSet<>(before.keySet());
        paths.addAll(after.keySet());
        return paths;
    }

    public boolean isEmpty() {
        return before.isEmpty() && after.isEmpty();
    }

    /** Records the change of one path. Equal versions are no change. */
    public void put(String path, @Nullable FileVersion old, @Nullable FileVersion now) throws IOException {
        boolean same = FileVersion.same(old, now);
        before.compute(path, (_, _) -> same ? null : old);
        after.compute(path, (_, _) -> same ? null : now);
    }

    /** Adds changes that began with the result of these changes. {@link StepMerge} and {@link LineMerge} merge changes that were made side by side. */
    public void add(Changes later) throws IOException {
        for (var path : later.paths()) {
            boolean changed = before.containsKey(path) || after.containsKey(path);
            put(path, (changed ? before : later.before).get(path), later.after.get(path));
        }
    }

    /** What these changes add to earlier ones that began with the same files. */
    public Changes since(Changes earlier) throws IOException {
        var rest = new Changes(new TreeMap<>(earlier.after), new TreeMap<>(earlier.before));
        rest.add(this);
        return rest;
    }

    /** Whether both lead from the same files to the same result. */
    public boolean sameAs(Changes other) throws IOException {
        for (var path : paths()) {
            if (!FileVersion.same(after.get(path), other.after.get(path))) {
                return false;
            }
        }
        return paths().equals(other.paths());
    }

    /** A copy that has nothing below {@link #REMINDERS}. */
    public Changes withoutReminders() {
        var rest = new Changes(new TreeMap<>(before), new TreeMap<>(after));
        rest.before.keySet().removeIf(path -> path.startsWith(REMINDERS));
        rest.after.keySet().removeIf(path -> path.startsWith(REMINDERS));
        return rest;
    }

    public void applyTo(Folder folder) throws IOException {
        for (var path : before.keySet()) {
            folder.delete(path);
        }
        for (var file : after.entrySet()) {
            folder.write(file.getKey(), file.getValue());
        }
    }
}
