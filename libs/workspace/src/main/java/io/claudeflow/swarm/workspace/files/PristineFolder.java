package io.claudeflow.swarm.workspace.files;

import io.claudeflow.swarm.workspace.files.FolderScan.Stamp;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A folder in which many scripts run one after the other, and which returns to its first state after each of them. On Linux, the time for that depends only
 * on what the script has changed. Elsewhere, it looks at each file once.
 *
 * <p>The files have to be dated back, so that each write changes their time. Call the methods only while no process uses the folder. One thread at a time.
 */
public final class PristineFolder implements Closeable {
    /** By default, all programs of a user together have only 128 instances of inotify, and looking at a few files is about as quick. */
    private static final int MIN_WATCHED_PATHS = 32;
    /** This bounds the heap for the names. A folder with more new entries counts as changed as a whole. */
    private static final int MAX_NEW_PATHS = 10_000;

    /** Each file, link and folder, by its path without a slash at the end. The empty path is the folder itself. */
    private final NavigableMap<String, Stamp> known = new TreeMap<>();
    /** The folders that exist only for the latest lent file, the innermost one first. */
    private final Deque<String> lentFolders = new ArrayDeque<>();
    private Folder folder;
    private @Nullable FolderWatch watch;
    private boolean hasLostWatch;
    private @Nullable String lentFile;
    /** Null: they have not been looked for since the last {@link #restore}. */
    private @Nullable NavigableSet<String> touched;

    /** Takes all that the folder has now as its first state. */
    public PristineFolder(Folder folder) throws IOException {
        this(folder, MIN_WATCHED_PATHS);
    }

    PristineFolder(Folder folder, int minWatchedPaths) throws IOException {
        this.folder = folder;
        var open = new TreeSet<>(Set.of(""));
        for (var path = open.pollFirst(); path != null; path = open.pollFirst()) {
            if (remember(path).isFolder()) {
                var _ = list(path, open, Integer.MAX_VALUE);
            }
        }
        watch = known.size() < minWatchedPaths ? null : FolderWatch.open(folder.root(), known.size());
        known.forEach(this::watch);
        hasLostWatch = false;
    }

    /** Call it after the folder has been renamed. */
    public void movedTo(Folder place) {
        folder = place;
    }

    public boolean has(String path) {
        return known.containsKey(path);
    }

    boolean isWatched() {
        return watch != null;
    }

    /** Adds a file for the next script alone. The next call removes the folders that were created for it, unless it needs them too. */
    public void lend(String path, FileVersion version, FileTime time) throws IOException {
        if (has(path)) {
            throw new IOException(path + " is both a file and a folder");
        }
        while (!lentFolders.isEmpty() && !path.startsWith(lentFolders.getFirst() + "/")) {
            forget(lentFolders.getFirst());
            Files.delete(folder.root().resolve(lentFolders.removeFirst()));
        }
        var _ = folder.write(path, version, time);
        for (int end = path.indexOf('/'); end > 0; end = path.indexOf('/', end + 1)) {
            if (!has(path.substring(0, end))) {
                lentFolders.addFirst(path.substring(0, end));
                var _ = remember(lentFolders.getFirst());
            }
        }
        lentFile = path;
        var _ = remember(path);
    }

    /**
     * Returns the working copy in one of its folders after a script has run. The copy looks for changes only where something has happened.
     *
     * @param base the files with which that folder began
     */
    public WorkingCopy workingCopy(String place, Folder work, NavigableMap<String, FileVersion> base)
            throws IOException {
        var all = touched();
        boolean whole = all.contains("") || all.contains(place);
        var paths = new TreeSet<String>();
        var initial = new HashMap<String, Stamp>();
        int start = place.length() + 1;
        for (var path : whole ? Set.of(place) : all.subSet(place + "/", after(place))) {
            tree(path).forEach((file, stamp) -> {
                if (!stamp.isFolder()) {
                    initial.put(file.substring(start), stamp);
                }
            });
            if (!whole) {
                paths.add(path.substring(start));
            }
        }
        return new WorkingCopy(work, base, initial, whole ? null : paths);
    }

    /**
     * Undoes all changes, also those that git would ignore, and removes the lent file. If it returns false or fails, the folder must not be used again.
     *
     * @param originals gives the content of a file by its path
     */
    public boolean restore(Function<String, @Nullable FileVersion> originals) throws IOException {
        var paths = touched();
        touched = null;
        // A new folder gets a new watch.
        if (paths.contains("") || hasLostWatch) {
            return false;
        }
        if (lentFile != null) {
            forget(lentFile);
            if (!isAtOrBelow(lentFile, paths)) {
                Files.delete(folder.root().resolve(lentFile));
            }
            lentFile = null;
        }
        for (var path : paths) {
            var file = folder.root().resolve(path);
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                new Folder(file).remove();
            }
        }
        for (var path : paths) {
            for (var entry : tree(path).entrySet()) {
                if (!recreate(entry.getKey(), entry.getValue(), originals)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean recreate(String path, Stamp stamp, Function<String, @Nullable FileVersion> originals)
            throws IOException {
        forget(path);
        if (stamp.isFolder()) {
            Files.createDirectory(folder.root().resolve(path));
        } else {
            var original = originals.apply(path);
            if (original == null) {
                return false;
            }
            var _ = folder.write(path, original, FileTime.from(stamp.modified(), TimeUnit.NANOSECONDS));
        }
        var _ = remember(path);
        return true;
    }

    /** The outermost paths that are new, changed or gone. All folders above them are as they were, so no link leads away from them. */
    private NavigableSet<String> touched() throws IOException {
        if (touched != null) {
            return touched;
        }
        var open = new TreeSet<>(Set.of(""));
        if (watch != null && !watch.collect(open)) {
            loseWatch();
        }
        if (watch == null) {
            open.addAll(known.keySet());
        }
        var found = new TreeSet<String>();
        // A folder sorts before all that is in it.
        for (var path = open.pollFirst(); path != null; path = open.pollFirst()) {
            if (!isAtOrBelow(path, found)) {
                compare(path, open, found);
            }
        }
        touched = found;
        return found;
    }

    private void compare(String path, Set<String> open, NavigableSet<String> found) throws IOException {
        if (!canBeNamed(path)) {
            // Only a walk through its folder reaches such a file.
            var parent = path.substring(0, Math.max(0, path.lastIndexOf('/')));
            found.removeIf(other -> parent.isEmpty() || other.startsWith(parent + "/"));
            found.add(parent);
            return;
        }
        var before = known.get(path);
        var now = Stamp.of(folder.root().resolve(path));
        if (before == null && now == null) {
            return;
        }
        if (before == null || now == null || !isSame(path, before, now)
                || watch == null && now.isFolder() && !list(path, open, known.size() + MAX_NEW_PATHS)) {
            found.add(path);
        }
    }

    private boolean isSame(String path, Stamp before, Stamp now) {
        return (watch == null || watch.covers(path))
                && (before.isFolder()
                        ? now.mode() == before.mode() && now.inode() == before.inode()
                        : now.equals(before));
    }

    /** False if its bytes are not valid in the encoding of file names. */
    private boolean canBeNamed(String path) {
        try {
            var _ = folder.root().resolve(path);
            return path.indexOf('\uFFFD') < 0;
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private static boolean isAtOrBelow(String path, Set<String> paths) {
        for (int end = 0; end >= 0 && !paths.isEmpty(); end = path.indexOf('/', end + 1)) {
            if (paths.contains(path.substring(0, end))) {
                return true;
            }
        }
        return paths.contains(path);
    }

    /** A copy of what is known at and below a path. */
    private Map<String, Stamp> tree(String path) {
        var tree = new TreeMap<>(known.subMap(path + "/", after(path)));
        tree.compute(path, (_, _) -> known.get(path));
        return tree;
    }

    /** The first text that sorts after all paths in a folder. */
    private static String after(String folder) {
        return folder + (char) ('/' + 1);
    }

    static String join(String folder, String name) {
        return folder.isEmpty() ? name : folder + "/" + name;
    }

    /** Adds the entries of a folder. Returns false if that would make more paths than the limit. */
    private boolean list(String path, Set<String> paths, int limit) throws IOException {
        try (var children = Files.newDirectoryStream(folder.root().resolve(path))) {
            for (var child : children) {
                if (paths.size() >= limit) {
                    return false;
                }
                paths.add(join(path, String.valueOf(child.getFileName())));
            }
            return true;
        } catch (DirectoryIteratorException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private Stamp remember(String path) throws IOException {
        var stamp = Stamp.of(folder.root().resolve(path));
        if (stamp == null) {
            throw new IOException(path + " cannot be found; is its name UTF-8?");
        }
        known.put(path, stamp);
        watch(path, stamp);
        return stamp;
    }

    private void watch(String path, Stamp stamp) {
        if (watch != null && !watch.add(path, folder.root().resolve(path), stamp.isFolder())) {
            loseWatch();
        }
    }

    private void forget(String path) {
        known.remove(path);
        if (watch != null) {
            watch.remove(path);
        }
    }

    private void loseWatch() {
        hasLostWatch = true;
        close();
    }

    /** Ends the watch, and leaves the files where they are. */
    @Override
    public void close() {
        if (watch != null) {
            watch.close();
            watch = null;
        }
    }
}
