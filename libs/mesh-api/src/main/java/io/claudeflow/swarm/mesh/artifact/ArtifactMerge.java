package io.claudeflow.swarm.mesh.artifact;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Unpacks the archives of several steps into one folder, and loses no file. A step replaces or deletes only the files of the steps that it
 * follows. If steps that ran side by side have written different contents to one path, each content gets the name of its step, such as
 * {@code report~each.3.txt}. Blocking.
 *
 * <p>An archive describes its step with empty folders, which are a stored format. The Python client reads them too.
 */
public final class ArtifactMerge {
    /** A folder below this one says that the step has deleted the file with that path. */
    private static final String DELETED = ".swarm-deleted/";
    /** The folders below this one name the subtasks whose files the step has got. */
    private static final String FOLLOWS = ".swarm-follows/";

    private final Path folder;
    /** The steps that have written or deleted each path, without those that a later step has overruled. */
    private final Map<String, List<Step>> authors = new HashMap<>();
    private final Map<String, List<Version>> versions = new HashMap<>();

    /** @param renamed the paths whose contents have got the names of their steps */
    public record Unpacked(SortedSet<Path> files, SortedSet<String> renamed) {}

    /** @param follows filled while its archive is read. Empty: the task's own script, or a step of an earlier release */
    private record Step(StoredArchive archive, Set<String> follows) {
        boolean overrules(Step earlier) {
            var subtask = earlier.archive.subtask();
            return follows.isEmpty()
                    ? archive.subtask().isEmpty() || !archive.subtask().equals(subtask)
                    : follows.contains(FOLLOWS + subtask + "/");
        }
    }

    private record Version(Step step, Path partial) {}

    private ArtifactMerge(Path folder) {
        this.folder = folder;
    }

    /** The name of the entry that deletes a file. */
    public static String deletion(Path file) {
        return DELETED + file + "/";
    }

    /** The names of the entries with which the step of a subtask says whose files it has got. */
    public static List<String> following(List<String> subtasks) {
        return Stream.concat(Stream.of(FOLLOWS), subtasks.stream().map(name -> FOLLOWS + name + "/")).toList();
    }

    /**
     * Replaces files of the same names, and only after all archives have been read whole.
     *
     * @param archives in the order in which they were stored
     * @param folder a real path
     */
    public static Unpacked unpack(String taskUid, List<StoredArchive> archives, StoredArchive.Parts source, Path folder)
            throws IOException {
        var merge = new ArtifactMerge(folder);
        try {
            for (var archive : archives.reversed()) {
                var step = new Step(archive, new HashSet<>());
                ArtifactFiles.unpack(archive.open(taskUid, source), folder, entry -> merge.stage(step, entry));
            }
            return merge.publish();
        } finally {
            for (var version : merge.versions.values().stream().flatMap(List::stream).toList()) {
                Files.deleteIfExists(version.partial());
            }
        }
    }

    /** Returns the temporary file for an entry; null: the entry is no file, or does not count. */
    private @Nullable Path stage(Step step, String entry) {
        if (entry.endsWith("/")) {
            if (entry.startsWith(FOLLOWS)) {
                step.follows().add(entry);
            } else if (entry.startsWith(DELETED) && !entry.equals(DELETED)) {
                var _ = claim(step, entry.substring(DELETED.length(), entry.length() - 1));
            }
            return null;
        }
        if (!claim(step, entry)) {
            return null;
        }
        var partial = folder.resolve(entry).normalize().resolveSibling(".partial-" + UUID.randomUUID());
        versions.computeIfAbsent(entry, _ -> new ArrayList<>()).add(new Version(step, partial));
        return partial;
    }

    private boolean claim(Step step, String path) {
        var later = authors.computeIfAbsent(path, _ -> new ArrayList<>());
        return later.stream().noneMatch(other -> other.overrules(step)) && later.add(step);
    }

    private Unpacked publish() throws IOException {
        var unpacked = new Unpacked(new TreeSet<>(), new TreeSet<>());
        for (var file : versions.entrySet()) {
            var path = file.getKey();
            if (areEqual(file.getValue())) {
                unpacked.files().add(move(file.getValue().getFirst(), path));
                continue;
            }
            unpacked.renamed().add(path);
            for (var version : file.getValue()) {
                var name = withStep(path, version.step().archive());
                // A later step has got the file under that name, and may have changed or deleted it.
                if (claim(version.step(), name)) {
                    unpacked.files().add(move(version, name));
                }
            }
        }
        return unpacked;
    }

    private static boolean areEqual(List<Version> all) throws IOException {
        for (var other : all.subList(1, all.size())) {
            if (Files.mismatch(all.getFirst().partial(), other.partial()) >= 0) {
                return false;
            }
        }
        return true;
    }

    /** The name of the step comes before the extensions, so that programs still recognise the type of the file. */
    private static String withStep(String path, StoredArchive archive) {
        int extension = path.indexOf('.', path.lastIndexOf('/') + 2);
        return new StringBuilder(path)
                .insert(extension < 0 ? path.length() : extension, "~" + archive.producer().replaceFirst("^sub\\.", ""))
                .toString();
    }

    private Path move(Version version, String path) throws IOException {
        return folder.relativize(
                Files.move(version.partial(), folder.resolve(path).normalize(), StandardCopyOption.ATOMIC_MOVE));
    }
}
