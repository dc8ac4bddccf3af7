package io.claudeflow.swarm.workspace.environment;

import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.workspace.files.Folder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps what package managers have downloaded into a step's home folder for later steps with the same key. Each step gets a copy, so nothing
 * that it does reaches the cache unless it is saved. Call the methods only while the step has no process.
 */
public final class DownloadCache {
    /** For all keys together. Those that were used least recently are deleted first. */
    public static final long MAX_BYTES = 2L << 30;
    private static final int BLOCK_BYTES = 4_096;
    private static final String SIZE_FILE = "size";
    /** Environments are not among them, because a copy of one would use the sources of another step. */
    private static final List<String> FOLDERS = Stream.concat(
            Stream.of(".npm/_cacache", ".local/share/pnpm/store", "Library/pnpm/store", ".yarn/berry/cache",
                    ".cache/node/corepack", ".cache/uv", "go/pkg/mod/cache/download", ".cargo/registry/index",
                    ".cargo/registry/cache", ".cargo/git/db", ".m2/repository", ".m2/wrapper",
                    ".gradle/caches/modules-2",
                    ".gradle/wrapper", ".cache/downloads"),
            Stream.of("pip", "pypoetry/cache", "pypoetry/artifacts", "pnpm", "yarn", "go-build")
                    .flatMap(name -> Stream.of(".cache/" + name, "Library/Caches/" + name)))
            .toList();

    private final Path root;
    private final Path entry;
    private final Folder step;
    private final long maxBytes;

    public DownloadCache(Path machineFolder, String key, Path step, long maxBytes) {
        root = machineFolder.resolve("downloads");
        entry = root.resolve(Sha256.hex(key));
        this.step = new Folder(step);
        this.maxBytes = maxBytes;
    }

    public void restore() throws IOException {
        if (!Files.exists(root)) {
            return;
        }
        try (var _ = lock()) {
            if (size(entry) == 0) {
                return;
            }
            Files.setLastModifiedTime(entry, FileTime.from(Instant.now()));
            for (var folder : FOLDERS) {
                if (Files.exists(entry.resolve(folder))) {
                    FileTrees.copy(entry.resolve(folder), step.resolve(Layout.HOME + "/" + folder));
                }
            }
        }
    }

    /** Fails if the downloads are too large. */
    public void save() throws IOException {
        var found = new TreeMap<String, Path>();
        long bytes = 0;
        for (var name : FOLDERS) {
            var folder = step.resolve(Layout.HOME + "/" + name);
            if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
                found.put(name, folder);
                bytes += FileTrees.files(folder)
                        .stream()
                        .mapToLong(file -> Math.max(BLOCK_BYTES, file.toFile().length()))
                        .sum();
            }
        }
        if (bytes > 0) {
            try (var _ = lock()) {
                if (bytes != size(entry)) {
                    replace(found, bytes);
                }
            }
        }
    }

    private void replace(Map<String, Path> folders, long bytes) throws IOException {
        // Most of what is too large may be old versions, so the next step begins without them.
        remove(entry);
        if (bytes > maxBytes) {
            throw new IOException(
                    "they have " + (bytes >> 20) + " MiB, and the cache holds " + (maxBytes >> 20) + " MiB");
        }
        long total = bytes;
        for (var other : FileTrees.newestFirst(root)) {
            total += size(other);
            if (total > maxBytes || size(other) == 0) {
                remove(other);
            }
        }
        try {
            for (var folder : folders.entrySet()) {
                FileTrees.copy(folder.getValue(), entry.resolve(folder.getKey()));
            }
            Files.writeString(entry.resolve(SIZE_FILE), Long.toString(bytes));
        } catch (IOException e) {
            remove(entry);
            throw e;
        }
    }

    /** The size is written last and deleted first. So it is 0 for an entry that a killed agent has left incomplete. */
    private static long size(Path entry) throws IOException {
        var text = Files.exists(entry.resolve(SIZE_FILE)) ? Files.readString(entry.resolve(SIZE_FILE)) : "";
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    private static void remove(Path entry) throws IOException {
        FileTrees.remove(entry.resolve(SIZE_FILE));
        FileTrees.remove(entry);
    }

    private MachineLock lock() throws IOException {
        var lock = new MachineLock(root.resolveSibling(""), "downloads");
        var _ = lock.acquire(MachineLock.Mode.ALONE, () -> true);
        return lock;
    }
}
