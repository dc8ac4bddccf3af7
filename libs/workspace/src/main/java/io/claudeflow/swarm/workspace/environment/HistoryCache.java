package io.claudeflow.swarm.workspace.environment;

import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.workspace.files.Git;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Packs the git objects that HEAD and the tags reach, once for all steps. The user's own folder of objects also has stashes, other branches
 * and abandoned commits, so no step gets that.
 *
 * @param git the program
 */
public record HistoryCache(Path machineFolder, Path git) {
    /** Beyond it, the histories that were used least recently are deleted, unless a step reads them. */
    private static final long MAX_BYTES = 2L << 30;
    /** So many of the latest histories are tried as the base of a new one. */
    private static final int BASES = 4;
    /** Each commit adds a pack and its index, until this many files make git slow. */
    private static final int MAX_PACK_FILES = 200;
    /** In an entry: a line with the commits whose parents it lacks, and then a line for each tip. */
    private static final String CONTENTS = "info/tips";

    /**
     * A folder of git objects. Fails if the user's repository no longer has them.
     *
     * @param user gets what keeps the folder from being deleted, and closes it when the step has ended
     */
    public Path objects(Borrowed.History history, Consumer<Closeable> user) throws IOException {
        var tips = new TreeSet<>(history.refs().values());
        tips.add(history.head());
        var root = Files.createDirectories(machineFolder.resolve("histories"));
        var entry = root.resolve(Sha256.hex(tips + " " + history.shallow()));
        try (var lock = new MachineLock(machineFolder, "histories")) {
            var _ = lock.acquire(MachineLock.Mode.ALONE, () -> true);
            var use = use(entry);
            user.accept(use);
            var _ = use.acquire(MachineLock.Mode.PRESENT, () -> true);
            if (!Files.exists(entry)) {
                var part = root.resolve("part");
                try {
                    FileTrees.remove(part);
                    var bases = FileTrees.newestFirst(root).stream().limit(BASES).toList();
                    pack(history, tips, bases, Files.createDirectory(part));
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
    private void pack(Borrowed.History history, TreeSet<String> tips, List<Path> bases, Path folder)
            throws IOException {
        var scratch = new Git(git, folder);
        scratch.init(history.head(), "--bare");
        var alternates = Files.writeString(folder.resolve("objects/info/alternates"), history.objects() + "\n");
        if (!history.shallow().isEmpty()) {
            Files.write(folder.resolve("shallow"), history.shallow());
        }
        var contents = Stream.concat(Stream.of(history.shallow().toString()), tips.stream()).toList();
        var packed = reuse(bases, contents, scratch);
        // A partial clone lacks the files of older commits. Compressing loose objects, or a search for new deltas, would take most of the time.
        scratch.run(out -> Git.write(out, revisions(tips, packed)), "-c", "pack.compression=0", "-c",
                "core.bigFileThreshold=1m", "pack-objects", "--quiet", "--revs", "--missing=allow-any", "--window=1",
                "--delta-base-offset", "objects/pack/pack");
        Files.delete(alternates);
        Files.write(folder.resolve("objects").resolve(CONTENTS), contents);
    }

    /** Links the packs of an earlier history that is a part of this one, and returns its tips. A new commit then costs only what it adds. */
    private static List<String> reuse(List<Path> bases, List<String> contents, Git scratch) throws IOException {
        for (var base : bases) {
            var packs = FileTrees.children(base.resolve("pack"));
            var earlier = Files.exists(base.resolve(CONTENTS))
                    ? Files.readAllLines(base.resolve(CONTENTS))
                    : List.<String>of();
            if (earlier.size() > 1 && earlier.getFirst().equals(contents.getFirst()) && packs.size() < MAX_PACK_FILES
                    && reaches(contents.subList(1, contents.size()), earlier.subList(1, earlier.size()), scratch)) {
                for (var pack : packs) {
                    link(pack, scratch.folder().resolve("objects/pack").resolve(FileTrees.name(pack)));
                }
                return earlier.subList(1, earlier.size());
            }
        }
        return List.of();
    }

    private static boolean reaches(List<String> tips, List<String> earlier, Git scratch) {
        try {
            return scratch
                    .read(out -> Git.write(out, revisions(earlier, tips)), "rev-list", "--objects", "--max-count=1",
                            "--stdin")
                    .isEmpty();
        } catch (IOException ofAnotherRepository) {
            return false;
        }
    }

    private static void link(Path pack, Path link) throws IOException {
        try {
            Files.createLink(link, pack);
        } catch (FileSystemException withoutHardLinks) {
            Files.copy(pack, link);
        }
    }

    private static String revisions(Collection<String> wanted, Collection<String> unwanted) {
        return Stream.concat(wanted.stream(), unwanted.stream().map(tip -> "^" + tip))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private MachineLock use(Path entry) {
        return new MachineLock(machineFolder, "history " + FileTrees.name(entry));
    }

    private void evict(Path root) throws IOException {
        long total = 0;
        for (var entry : FileTrees.newestFirst(root)) {
            total += FileTrees.files(entry).stream().mapToLong(file -> file.toFile().length()).sum();
            try (var use = use(entry)) {
                if (total > MAX_BYTES && use.acquire(MachineLock.Mode.ALONE, () -> false)) {
                    // A kill must not leave half of an entry under its name.
                    FileTrees.remove(Files.move(entry, root.resolve("part")));
                }
            }
        }
    }
}
