package io.claudeflow.swarm.workspace.files;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the files that a change has moved, with or without edits. */
public final class Renames {
    /** As in git, an edited file has moved if it keeps half of its lines. */
    private static final int MIN_SIMILARITY = 50;
    /** Each deleted file is compared with each new one, and their lines are in the heap meanwhile. */
    private static final int MAX_PAIRS = 1_000_000;
    private static final long MAX_COMPARED_BYTES = 16 << 20;

    /** @param similarity in percent; 100 only for equal files */
    public record Source(String path, int similarity) {}

    private Renames() {}

    /** Returns the source of each moved file, by its new path. */
    public static SortedMap<String, Source> of(Changes changes) throws IOException {
        var deleted = filesOnlyIn(changes.before(), changes.after());
        var created = filesOnlyIn(changes.after(), changes.before());
        var renames = new TreeMap<String, Source>();
        var byContent = new HashMap<String, String>();
        for (var file : deleted.entrySet()) {
            byContent.put(file.getValue().id(), file.getKey());
        }
        for (var file : new TreeMap<>(created).entrySet()) {
            var from = byContent.isEmpty() ? null : byContent.remove(file.getValue().id());
            if (from != null) {
                renames.put(file.getKey(), new Source(from, 100));
                deleted.remove(from);
                created.remove(file.getKey());
            }
        }
        long pairs = (long) deleted.size() * created.size();
        if (pairs > 0 && pairs <= MAX_PAIRS) {
            addEditedFiles(lines(deleted), lines(created), renames);
        }
        return renames;
    }

    private static void addEditedFiles(Map<String, Set<String>> deleted, Map<String, Set<String>> created,
            Map<String, Source> renames) {
        created.forEach((to, lines) -> deleted.entrySet()
                .stream()
                .map(old -> new Source(old.getKey(), similarity(old.getValue(), lines)))
                .filter(source -> source.similarity() >= MIN_SIMILARITY)
                .reduce((best, next) -> next.similarity() > best.similarity() ? next : best)
                .ifPresent(source -> {
                    renames.put(to, source);
                    deleted.remove(source.path());
                }));
    }

    private static int similarity(Set<String> old, Set<String> now) {
        long kept = old.stream().filter(now::contains).count();
        return (int) Math.min(99, 100 * kept / Math.max(1, Math.max(old.size(), now.size())));
    }

    private static SortedMap<String, FileVersion> filesOnlyIn(Map<String, FileVersion> files,
            Map<String, FileVersion> others) {
        var only = new TreeMap<>(files);
        only.entrySet()
                .removeIf(file -> others.containsKey(file.getKey()) || file.getValue().mode() == FileVersion.Mode.LINK);
        return only;
    }

    /** The distinct lines of the text files, as far as the limit allows. */
    private static Map<String, Set<String>> lines(Map<String, FileVersion> files) throws IOException {
        var lines = new TreeMap<String, Set<String>>();
        long room = MAX_COMPARED_BYTES;
        for (var file : files.entrySet()) {
            var text = file.getValue().size() > room ? "" : ChangedTests.text(file.getValue());
            if (!text.isEmpty() && text.indexOf(0) < 0) {
                room -= text.length();
                lines.put(file.getKey(), text.lines().collect(Collectors.toCollection(HashSet::new)));
            }
        }
        return lines;
    }
}
