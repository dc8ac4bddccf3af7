package io.claudeflow.swarm.workspace.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A folder that began with known files, and finds what has changed since. It reads only the files whose attributes differ. */
public final class WorkingCopy {
    private final Folder folder;
    private final NavigableMap<String, FileVersion> base;
    private final Map<String, FolderScan.Stamp> initial = new HashMap<>();
    /** The files with which the folder began. */
    private final NavigableSet<String> given = new TreeSet<>();
    /** The files and folders that were borrowed or set up, without a slash at their end. */
    private final Set<String> installed = new TreeSet<>();
    private final Set<String> rewritten = new HashSet<>();
    /** The files that a set-up has added and that no rule ignores. Null: there was no set-up, or they cannot be listed. */
    private @Nullable Map<String, FolderScan.Stamp> addedByInstaller;
    private @Nullable IOException listingFailure;
    private @Nullable FolderScan lastScan;
    private Set<Path> lastTracked = Set.of();
    private @Nullable FileTimes times;
    private @Nullable NavigableSet<String> touched;

    /**
     * The state of the folder.
     *
     * @param stamps by path; a file's stamp changes whenever it is written
     * @param ignored the paths that are not tracked
     */
    public record State(Map<String, FolderScan.Stamp> stamps, NavigableSet<String> ignored, Set<String> emptyFolders) {}

    /** Writes the files into the empty folder. */
    public WorkingCopy(Folder folder, NavigableMap<String, FileVersion> base) throws IOException {
        this(folder, base, new FileTimes(Map.of(), Set.of()));
    }

    /** Writes the files into the empty folder, and gives them those times. */
    public WorkingCopy(Folder folder, NavigableMap<String, FileVersion> base, FileTimes times) throws IOException {
        this.folder = folder;
        this.base = base;
        this.times = times;
        folder.fill(base, times);
    }

    /**
     * For a folder in which a script has run, and of which only some paths can have changed. Its state has only these.
     *
     * @param initial the files that were at and below these paths
     * @param touched null: all paths
     */
    WorkingCopy(Folder folder, NavigableMap<String, FileVersion> base, Map<String, FolderScan.Stamp> initial,
            @Nullable NavigableSet<String> touched) {
        this.folder = folder;
        this.base = base;
        this.initial.putAll(initial);
        this.touched = touched;
    }

    public Folder folder() {
        return folder;
    }

    /** Whether the file was written from that very version, and still has the time that it got then. Commands can fake this, so ask before they run. */
    public boolean isUntouched(String path, @Nullable FileVersion version) {
        try {
            return version != null && times != null && version.equals(base.get(path)) && times.of(path)
                    .equals(Files.getLastModifiedTime(folder.root().resolve(path), LinkOption.NOFOLLOW_LINKS));
        } catch (IOException e) {
            return false;
        }
    }

    /** Takes all that the folder has now as unchanged, including the artifacts of earlier steps. */
    public void begin(State now) {
        initial.clear();
        initial.putAll(now.stamps());
        given.addAll(initial.keySet());
    }

    /**
     * Takes all that has happened since {@link #begin} as the work of an installer. The files and folders that it has added are never changes,
     * unless a folder is empty.
     */
    public void keepOutOfChanges() throws IOException {
        var scan = FolderScan.of(folder.root(), "", (path, _) -> FolderScan.covers(given, path));

        for (var path : scan.leftOut()) {
            try (var below = Files.walk(folder.root().resolve(path))) {
                if (below.anyMatch(file -> !Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS))) {
                    installed.add(withoutSlash(path));
                }
            } catch (UncheckedIOException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        scan.stamps()
                .keySet()
                .stream()
                .filter(path -> !Objects.equals(scan.stamps().get(path), initial.get(path)))
                .forEach(rewritten::add);
        begin(new State(scan.stamps(), scan.leftOut(), scan.emptyFolders()));
        lastScan = null;
        try {
            addedByInstaller = scanInstalled();
        } catch (IOException e) {
            // This must not fail the step, because a set-up may install any number of files.
            listingFailure = e;
        }
    }

    /**
     * The files that a set-up has added, and that have been written or deleted since, or are new in its folders. They are not changes.
     *
     * @throws IOException if the set-up's files cannot be listed
     */
    public NavigableSet<String> editsOfInstalled() throws IOException {
        if (listingFailure != null) {
            throw listingFailure;
        }
        return addedByInstaller == null ? new TreeSet<>() : FolderScan.differences(addedByInstaller, scanInstalled());
    }

    private Map<String, FolderScan.Stamp> scanInstalled() throws IOException {
        var roots = new TreeSet<>(installed);
        return FolderScan
                .of(folder.root(), "",
                        (path, ignored) -> !ignored.excludes() && !given.contains(path)
                                && (isInstalled(withoutSlash(path)) || FolderScan.covers(roots, path)))
                .stamps();
    }

    /** The same for one path that is known. */
    public void keepOutOfChanges(String path) {
        installed.add(path);
    }

    /** Whether an installer has written a file with which the folder began. */
    public boolean changedByInstaller(String path) {
        return rewritten.contains(path);
    }

    public Set<String> installed() {
        return Collections.unmodifiableSet(installed);
    }

    /** A borrowed folder may also have an input, such as a .gitkeep. */
    private boolean isInstalled(String path) {
        for (int end = path.indexOf('/'); end > 0; end = path.indexOf('/', end + 1)) {
            if (installed.contains(path.substring(0, end))) {
                return true;
            }
        }
        return installed.contains(path);
    }

    private static String withoutSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    /** A file with which the folder began is tracked even if a rule ignores it. */
    public State state() throws IOException {
        return state(Set.of());
    }

    /** The same with further files that are tracked. */
    public State state(Set<Path> tracked) throws IOException {
        if (lastScan == null || !tracked.equals(lastTracked) || !lastScan.isCurrent()) {
            lastScan = scan(tracked);
            lastTracked = tracked;
        }
        var ignored = new TreeSet<>(lastScan.leftOut());
        ignored.removeIf(this::isInstalled);
        return new State(lastScan.stamps(), ignored, lastScan.emptyFolders());
    }

    private FolderScan scan(Set<Path> tracked) throws IOException {
        var further = tracked.stream().map(Path::toString).collect(Collectors.toCollection(TreeSet::new));
        var filter = new FolderScan.Filter() {
            @Override
            public boolean includes(String path, FolderScan.Ignored ignored) {
                return !ignored.excludes() && !isInstalled(path)
                        || FolderScan.covers(further, path) || FolderScan.covers(base.navigableKeySet(), path)
                        || FolderScan.covers(given, path);
            }

            @Override
            public boolean tracks(String file) {
                return initial.containsKey(file) || base.containsKey(file);
            }
        };
        return touched == null
                ? FolderScan.of(folder.root(), "", filter)
                : FolderScan.ofPaths(folder.root(), touched, filter);
    }

    /** Their new versions are read from the folder. The old version of a deleted artifact is empty. */
    public Changes changes(State state) throws IOException {
        var changes = new Changes();
        for (var file : state.stamps().entrySet()) {
            if (!file.getValue().equals(initial.get(file.getKey()))) {
                changes.put(file.getKey(), base.get(file.getKey()),
                        new ConfinedFile(folder, file.getKey()).version());
            }
        }
        for (var path : initial.keySet()) {
            if (!state.stamps().containsKey(path)) {
                changes.put(path, base.getOrDefault(path, FileVersion.of(new byte[0])), null);
            }
        }
        return changes;
    }

    /** Removes all that has been created since that state, even if it is ignored, and restores the files of the base. No process may use the folder. */
    public void reset(State earlier) throws IOException {
        lastScan = null;
        var now = state();
        for (var path : now.ignored()) {
            if (!earlier.ignored().contains(path)) {
                new Folder(folder.resolve(withoutSlash(path))).remove();
            }
        }
        for (var path : now.stamps().keySet()) {
            if (!earlier.stamps().containsKey(path)) {
                Files.delete(folder.resolve(path));
            }
        }
        lastScan = null;
        for (var path : new TreeSet<>(state().emptyFolders()).reversed()) {
            var _ = earlier.emptyFolders().contains(path) || folder.resolve(path).toFile().delete();
        }
        for (var file : base.entrySet()) {
            var path = file.getKey();
            if (!Objects.equals(earlier.stamps().get(path), now.stamps().get(path))) {
                var _ = folder.write(path, file.getValue());
            }
        }
    }

    /** The changes against the base alone, without these files unless the base has them. */
    public Changes changesWithout(Set<Path> artifacts) throws IOException {
        // The result does not rely on the times of folders, which some file systems keep only roughly.
        lastScan = null;
        var changes = changes(state());
        changes.before().keySet().retainAll(base.keySet());
        changes.after().keySet().removeIf(path -> !base.containsKey(path) && artifacts.contains(Path.of(path)));
        return changes;
    }
}
