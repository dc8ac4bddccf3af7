package io.claudeflow.swarm.workspace.environment;

import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.workspace.files.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.TreeSet;

/**
 * Packs the git objects that HEAD and the tags reach, once for all steps. The user's own folder of objects also has stashes, other branches
 * and abandoned commits, so no step gets that.
 *
 * @param git the program
 */
public record HistoryCache(Path machineFolder, Path git) {
    /** Beyond it, the histories that were used least recently are deleted. */
    private static final long MAX_BYTES = 2L << 30;
    /** A step that has begun this recently may still read its history. */
    private static final Duration MIN_AGE = Duration.ofHours(1);

    /** A folder of git objects. Fails if the user's repository no longer has them. */
    public Path objects(Borrowed.History history) throws IOException {
        var tips = new TreeSet<>(history.refs().values());
        tips.add(history.head());
        var root = Files.createDirectories(machineFolder.resolve("histories"));
        var entry = root.resolve(Sha256.hex(tips + " " + history.shallow()));
        try (var lock = new MachineLock(machineFolder, "histories")) {
            var _ = lock.acquire(MachineLock.Mode.ALONE, () -> true);
            if (!Files.exists(entry)) {
                var part = root.resolve("part");
                try {
                    FileTrees.remove(part);
                    pack(history, tips, Files.createDirectory(part));
                    Files.move(part.resolve("objects"), entry);
                } finally {
                    FileTrees.remove(part);
                }
                evict(root);
            }
            return Files.setLastModifiedTime(entry, FileTime.from(Instant.now()));
        }
    }

    /** Git runs in a new repository that only reads the user's objects, so it neither writes to theirs nor uses their settings. */
    private void pack(Borrowed.History history, TreeSet<String> tips, Path folder) throws IOException {
        var scratch = new Git(git, folder);
        scratch.init(history.head(), "--bare");
        var alternates = Files.writeString(folder.resolve("objects/info/alternates"), history.objects() + "\n");
        if (!history.shallow().isEmpty()) {
            Files.write(folder.resolve("shallow"), history.shallow());
        }
        // A partial clone lacks the files of older commits. A search for new deltas would take most of the time.
        scratch.run(out -> Git.write(out, String.join("\n", tips) + "\n"), "pack-objects", "--quiet", "--revs",
                "--missing=allow-any", "--window=1", "--delta-base-offset", "objects/pack/pack");
        Files.delete(alternates);
    }

    private static void evict(Path root) throws IOException {
        long total = 0;
        for (var entry : FileTrees.newestFirst(root)) {
            total += FileTrees.files(entry).stream().mapToLong(file -> file.toFile().length()).sum();
            if (total > MAX_BYTES
                    && Files.getLastModifiedTime(entry).toInstant().isBefore(Instant.now().minus(MIN_AGE))) {
                FileTrees.remove(entry);
            }
        }
    }
}
