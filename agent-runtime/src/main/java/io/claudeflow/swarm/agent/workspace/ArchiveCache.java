package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.workspace.environment.FileTrees;
import io.claudeflow.swarm.workspace.environment.MachineLock;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Keeps the archives that agents have fetched, so that they fetch each once. The agents of a local swarm share one. Any thread; blocks. */
public final class ArchiveCache {
    /** Beyond these limits for the disk and the heap, the archives that no step uses are deleted, the least recently used first. */
    private static final long MAX_BYTES = 256 << 20;
    private static final int MAX_FILES = 100_000;

    private static final Map<List<Object>, ArchiveCache> SHARED = new ConcurrentHashMap<>();

    private final Path machineFolder;
    private final Path folder;
    private final AtomicInteger agents = new AtomicInteger();
    private final Map<String, Cached> cached = new LinkedHashMap<>(16, 0.75f, true);
    private boolean prepared;

    /** Writes a zip file. */
    interface Source {
        void fetch(Path target) throws IOException;
    }

    /** Builds one map from the files of several archives. */
    interface Merge {
        NavigableMap<String, FileVersion> run() throws IOException;
    }

    /** @param parts the files of the archives, which have new names whenever they are fetched again */
    private record Union(List<Path> parts, List<String> prefixes, NavigableMap<String, FileVersion> files) {}

    private static final class Cached {
        private final Path file;
        private volatile ZipFiles.@Nullable Index index;
        private volatile long bytes;
        private volatile List<Submodules.Submodule> submodules = List.of();
        /** The latest union of archives of which this one was the last. */
        private volatile @Nullable Union union;
        private int users;

        Cached(Path file) {
            this.file = file;
        }

        synchronized ZipFiles.Index read(Source source) throws IOException {
            var known = index;
            if (known == null) {
                Files.createDirectories(file.resolveSibling(""));
                Files.deleteIfExists(file);
                source.fetch(file);
                bytes = Files.size(file);
                known = ZipFiles.index(file);
                index = known;
            }
            return known;
        }

        int count() {
            var known = index;
            var merged = union;
            // A union keeps the entries of the other archives in the heap, even after those are deleted.
            return merged != null ? merged.files().size() : known == null ? 0 : known.files().size();
        }
    }

    private ArchiveCache(Path machineFolder) {
        this.machineFolder = machineFolder;
        folder = machineFolder.resolve("archives").resolve(UUID.randomUUID().toString());
    }

    /**
     * The cache of one swarm's agents in this process. It does not block.
     *
     * @param memoryUrl tells the swarms apart, which must not read each other's uploads
     */
    public static ArchiveCache join(Path machineFolder, String memoryUrl) {
        var cache = SHARED.computeIfAbsent(List.of(machineFolder, memoryUrl), _ -> new ArchiveCache(machineFolder));
        cache.agents.incrementAndGet();
        return cache;
    }

    /** The last agent that stops deletes the archives. */
    public synchronized void leave() {
        if (agents.decrementAndGet() == 0) {
            shrink(0);
        }
    }

    /** The archives of one run, which stay until it is closed. */
    final class Lease implements AutoCloseable {
        private final List<Cached> held = new ArrayList<>();

        NavigableMap<String, FileVersion> read(String key, Source source) throws IOException {
            held.add(acquire(key));
            return held.getLast().read(source).files();
        }

        /**
         * The files of the archives that were read last, one archive for each prefix. They are merged once, and not for each of thousands of items.
         */
        NavigableMap<String, FileVersion> union(List<String> prefixes, Merge merge) throws IOException {
            var parts = held.subList(held.size() - prefixes.size(), held.size()).stream().map(one -> one.file).toList();
            var union = held.getLast().union;
            if (union == null || !union.parts().equals(parts) || !union.prefixes().equals(prefixes)) {
                union = new Union(parts, prefixes, Collections.unmodifiableNavigableMap(merge.run()));
                held.getLast().union = union;
            }
            return union.files();
        }

        /** Those of the archive that was read last. */
        List<String> emptyFolders() {
            return Objects.requireNonNull(held.getLast().index).emptyFolders();
        }

        /** Call it in the source of an archive of a commit, so that later runs know its submodules too. */
        void remember(List<Submodules.Submodule> submodules) {
            held.getLast().submodules = submodules;
        }

        /** Those of the archive that was read last. */
        List<Submodules.Submodule> submodules() {
            return held.getLast().submodules;
        }

        @Override
        public void close() {
            if (!held.isEmpty()) {
                release(held);
                held.clear();
            }
        }
    }

    private synchronized Cached acquire(String key) throws IOException {
        if (!prepared) {
            removeLeftovers();
            // The lock is held until the process ends.
            var _ = lock(folder).acquire(MachineLock.Mode.PRESENT, () -> true);
            prepared = true;
        }
        var archive = cached.computeIfAbsent(key, _ -> new Cached(folder.resolve(UUID.randomUUID() + ".zip")));
        archive.users++;
        return archive;
    }

    /** Deletes the archives of processes that were killed. */
    private void removeLeftovers() throws IOException {
        for (var other : FileTrees.children(folder.resolveSibling(""))) {
            try (var lock = lock(other)) {
                if (lock.acquire(MachineLock.Mode.ALONE, () -> false)) {
                    FileTrees.remove(other);
                }
            }
        }
    }

    private MachineLock lock(Path archives) {
        return new MachineLock(machineFolder, "archives " + FileTrees.name(archives));
    }

    /** Those that were just used stay whatever their size, for the next item. */
    private synchronized void release(List<Cached> archives) {
        shrink(MAX_BYTES);
        archives.forEach(archive -> archive.users--);
    }

    private void shrink(long maxBytes) {
        long bytes = cached.values().stream().mapToLong(archive -> archive.bytes).sum();
        long files = cached.values().stream().mapToLong(Cached::count).sum();
        for (var oldest = cached.values().iterator(); oldest.hasNext();) {
            var archive = oldest.next();
            if (archive.users == 0 && (archive.index == null || bytes > maxBytes || files > MAX_FILES)) {
                oldest.remove();
                bytes -= archive.bytes;
                files -= archive.count();
                var _ = archive.file.toFile().delete();
            }
        }
    }
}
