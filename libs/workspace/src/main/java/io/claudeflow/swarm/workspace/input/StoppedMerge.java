package io.claudeflow.swarm.workspace.input;

import io.claudeflow.swarm.workspace.conflict.Conflict;
import io.claudeflow.swarm.workspace.conflict.Conflicts;
import io.claudeflow.swarm.workspace.conflict.Marker;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A merge, a rebase or a cherry-pick that has stopped in the repository around a folder of the user. Paths are relative to that folder, so those
 * outside it begin with {@code ../}. Blocks.
 */
public final class StoppedMerge {
    /** Values of the attribute {@code merge}. Many projects declare their lock files binary. Any other value is a driver that may write no markers. */
    private static final List<String> BINARY_DRIVERS = List.of("unset", "binary");
    private static final List<String> TEXT_DRIVERS = List.of("unspecified", "set", "text", "union");
    /** A record of {@code git ls-files --stage -z}, with the mode, the object, the stage and the path. */
    private static final Pattern ENTRY = Pattern.compile("(\\d+) (\\p{XDigit}+) ([123])\t([^\0]+)\0");
    private static final int BASE = 1;
    private static final int OURS = 2;
    private static final int THEIRS = 3;
    private static final int SUBMODULE = 0160000;
    /** The file by which git records each operation. A rebase comes first, because it may have stopped in a merge. */
    private static final List<Map.Entry<String, String>> OPERATIONS = List.of(Map.entry("rebase-merge", "rebase"),
            Map.entry("rebase-apply/applying", "am"), Map.entry("rebase-apply", "rebase"),
            Map.entry("MERGE_HEAD", "merge"), Map.entry("CHERRY_PICK_HEAD", "cherry-pick"),
            Map.entry("REVERT_HEAD", "revert"));

    private final UserRepository repository;
    private final Optional<String> operation;
    private final NavigableSet<String> unmerged;
    /** The versions of each file that has or had a conflict, by their stages. */
    private final NavigableMap<String, Map<Integer, Blob>> stages;

    private record Blob(int mode, String id) {}

    private StoppedMerge(UserRepository repository, Optional<String> operation) throws InterruptedException {
        this.repository = repository;
        this.operation = operation;
        var open = entries("--unmerged");
        unmerged = new TreeSet<>(open.keySet());
        // The user may have staged a file that still has markers. Git keeps these records after the operation has ended.
        stages = operation.isPresent() ? entries("--resolve-undo") : new TreeMap<>();
        stages.putAll(open);
    }

    /** Empty unless the repository has had conflicts in an operation that has not ended. */
    public static Optional<StoppedMerge> in(Path folder) throws InterruptedException {
        var repository = new UserRepository(folder);
        var gitFolder = repository.lines("rev-parse", "--absolute-git-dir");
        if (gitFolder.isEmpty()) {
            return Optional.empty();
        }
        var merge = new StoppedMerge(repository, OPERATIONS.stream()
                .filter(sign -> Files.exists(Path.of(gitFolder.getFirst(), sign.getKey())))
                .map(Map.Entry::getValue)
                .findFirst());
        return merge.stages.isEmpty() ? Optional.empty() : Optional.of(merge);
    }

    private NavigableMap<String, Map<Integer, Blob>> entries(String option) throws InterruptedException {
        var entries = new TreeMap<String, Map<Integer, Blob>>();
        ENTRY.matcher(repository.git("ls-files", "-z", option, "--", ":/"))
                .results()
                .forEach(entry -> entries.computeIfAbsent(entry.group(4), _ -> new HashMap<>())
                        .put(Integer.valueOf(entry.group(3)),
                                new Blob(Integer.parseInt(entry.group(1), 8), entry.group(2))));
        return entries;
    }

    /** The command of git that has stopped, such as {@code rebase}. Conflicts of {@code git stash pop} and the like count as those of a merge. */
    public String name() {
        return operation.orElse("merge");
    }

    /** Whether git has a {@code --continue} for it. */
    public boolean continues() {
        return operation.isPresent();
    }

    /** The paths that the user still has to stage. */
    public NavigableSet<String> unmerged() {
        return unmerged;
    }

    /** Whether a conflict is left outside the folder. */
    public boolean reachesOutside() throws InterruptedException {
        return hasConflicts(path -> path.startsWith("../"));
    }

    /** Whether the user has not resolved one of these files yet. A file that cannot be read counts as unresolved. */
    public boolean hasConflicts(Predicate<String> wanted) throws InterruptedException {
        try {
            return !conflicts(wanted).files().isEmpty();
        } catch (IOException e) {
            return true;
        }
    }

    /** The unmerged submodules, for which only the user can choose a commit. */
    public List<String> submodules() {
        return unmerged.stream().filter(this::isSubmodule).toList();
    }

    private boolean isSubmodule(String path) {
        return stagesOf(path).values().stream().anyMatch(blob -> blob.mode() == SUBMODULE);
    }

    private Map<Integer, Blob> stagesOf(String path) {
        return stages.getOrDefault(path, Map.of());
    }

    /** The conflicts in these files that the user has not resolved, by editing or deleting the file. */
    public Conflicts conflicts(Predicate<String> wanted) throws IOException, InterruptedException {
        var paths = stages.keySet()
                .stream()
                .filter(path -> wanted.test(path) && !isSubmodule(path) && exists(path))
                .toList();
        var contents = new GitBlobs(repository)
                .read(paths.stream().flatMap(path -> stagesOf(path).values().stream()).map(Blob::id).toList());
        var drivers = repository.attribute("merge", paths);
        var unreadable = withUnreadableMarkers(paths);
        var conflicts = new ArrayList<Conflict>();
        for (var path : paths) {
            var versions = new HashMap<Integer, FileVersion>();
            stagesOf(path).forEach((stage, blob) -> {
                var content = Objects.requireNonNull(contents.get(blob.id()));
                versions.put(stage,
                        new FileVersion(FileVersion.Mode.of(blob.mode()), content.size(), content.content()));
            });
            var conflict = new Conflict(path, versions.get(BASE), versions.get(OURS), versions.get(THEIRS), false);
            var file = FileVersion.of(repository.folder().resolve(path));
            var driver = drivers.getOrDefault(path, "unspecified");
            boolean isBinary = BINARY_DRIVERS.contains(driver);
            boolean hasOwnDriver = !isBinary && !TEXT_DRIVERS.contains(driver);
            if (!conflict.markers(file).isEmpty()) {
                conflicts.add(conflict);
            } else if (unmerged.contains(path) && (hasOwnDriver || unreadable.contains(path)
                    || (isBinary || lacksMarkers(conflict)) && isUntouched(path, file))) {
                conflicts.add(new Conflict(path, conflict.base(), conflict.ours(), conflict.theirs(), true));
            }
        }
        return new Conflicts(name(), conflicts);
    }

    private boolean exists(String path) {
        var file = repository.folder().resolve(path);
        return Files.isSymbolicLink(file) || Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
    }

    /** Whether git cannot have written markers for these versions. */
    private static boolean lacksMarkers(Conflict conflict) throws IOException {
        return conflict.ours() == null || conflict.theirs() == null || !Marker.hasLines(conflict.ours())
                || !Marker.hasLines(conflict.theirs());
    }

    /** The files with short markers or with another encoding. Their content cannot show whether they are resolved. */
    private Collection<String> withUnreadableMarkers(List<String> paths) throws InterruptedException {
        var sizes = repository.attribute("conflict-marker-size", paths);
        sizes.values().removeIf(size -> !size.matches("0*[1-6]"));
        var encodings = repository.attribute("working-tree-encoding", paths);
        encodings.values().removeIf(name -> !name.matches("(?i)(UTF|UCS)-?(16|32|2|4).*"));
        return Stream.of(sizes, encodings).flatMap(found -> found.keySet().stream()).toList();
    }

    /** Whether a file is still the version that git has left. Git applies the user's filters for the comparison, but would follow a link. */
    private boolean isUntouched(String path, FileVersion file) throws IOException, InterruptedException {
        var left = stagesOf(path).getOrDefault(OURS, stagesOf(path).get(THEIRS));
        return left != null && left.id()
                .equals(file.mode() == FileVersion.Mode.LINK
                        ? file.id(left.id().length() > 40 ? "SHA-256" : "SHA-1")
                        : repository.git("hash-object", "--", path).strip());
    }
}
