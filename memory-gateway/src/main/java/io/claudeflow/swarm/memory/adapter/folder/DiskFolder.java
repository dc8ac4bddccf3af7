package io.claudeflow.swarm.memory.adapter.folder;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.port.Folder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps {@code OWNER/STEP/ATTEMPT/NUMBER} as the file {@code OWNER/STEP_ATTEMPT_NUMBER}, with an underscore also for the colon in an
 * upload's name. The folder has no index and no absolute path, so several gateways can use it at once, and it can be moved.
 */
public final class DiskFolder implements Folder {
    private static final int THREADS = 8;
    private static final Pattern OWNER = Pattern.compile("[a-z0-9][a-z0-9.:-]*");
    private static final Pattern NAME = Pattern.compile(OWNER + "(/[a-z0-9][a-z0-9.-]*)+");
    private static final int BLOCK_BYTES = 4_096;
    /** A file system may give two changes within this time the same timestamp. */
    private static final Duration TIMESTAMP_PRECISION = Duration.ofSeconds(2);
    private static final int MAX_ATTEMPTS = 3;

    private final WorkerExecutor workers;
    private final Path root;
    /** The sizes of the owners' directories, which are measured again only when they have changed. */
    private Map<Path, Measured> sizes = Map.of();

    private record Measured(Instant modified, long bytes) {}

    public DiskFolder(Vertx vertx, Path root) {
        workers = vertx.createSharedWorkerExecutor("files", THREADS);
        this.root = root;
    }

    private Path file(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new SwarmException(ErrorCode.INVALID, "'" + name + "' is not the name of a part");
        }
        var owner = name.substring(0, name.indexOf('/'));
        return directory(owner).resolve(name.substring(owner.length() + 1).replace('/', '_'));
    }

    private Path directory(String owner) {
        return root.resolve(owner.replace(':', '_'));
    }

    @Override
    public Future<Void> put(String name, byte[] content) {
        return call(() -> {
            for (int attempt = 1;; attempt++) {
                try {
                    return write(file(name), content);
                } catch (NoSuchFileException e) {
                    // The deletion of the owner's last file has removed the directory meanwhile.
                    if (attempt == MAX_ATTEMPTS) {
                        throw e;
                    }
                }
            }
        }).mapEmpty();
    }

    private Path write(Path file, byte[] content) throws IOException {
        var directory = Files.createDirectories(file.getParent());
        var unfinished = directory.resolve("." + UUID.randomUUID());
        try {
            try (var out = FileChannel.open(unfinished, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                for (var bytes = ByteBuffer.wrap(content); bytes.hasRemaining();) {
                    out.write(bytes);
                }
                out.force(false);
            }
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
        for (var changed : List.of(directory, root)) {
            try (var entries = FileChannel.open(changed)) {
                entries.force(true);
            }
        }
        return file;
    }

    @Override
    public Future<byte[]> get(String name) {
        return call(() -> {
            try {
                return Files.readAllBytes(file(name));
            } catch (NoSuchFileException e) {
                throw new SwarmException(ErrorCode.NOT_FOUND, "the folder for the files of tasks does not have " + name,
                        e);
            }
        });
    }

    @Override
    public Future<Boolean> exists(String name) {
        return call(() -> attributes(file(name)).isPresent());
    }

    @Override
    public Future<Void> delete(String name) {
        return call(() -> {
            Files.deleteIfExists(file(name));
            return deleteIfEmpty(Objects.requireNonNull(file(name).getParent()));
        }).mapEmpty();
    }

    private static boolean deleteIfEmpty(Path directory) throws IOException {
        try {
            return Files.deleteIfExists(directory);
        } catch (DirectoryNotEmptyException e) {
            return false;
        }
    }

    @Override
    public Future<List<String>> owners() {
        return call(() -> directories().stream().map(DiskFolder::owner).toList());
    }

    private static String owner(Path directory) {
        return directory.getFileName().toString().replace('_', ':');
    }

    private List<Path> directories() throws IOException {
        return list(root).stream()
                .filter(path -> OWNER.matcher(owner(path)).matches() && Files.isDirectory(path))
                .toList();
    }

    @Override
    public Future<Void> retain(String owner, Set<String> names, Instant before) {
        return call(() -> {
            var kept = names.stream().filter(NAME.asMatchPredicate()).map(this::file).collect(Collectors.toSet());
            for (var file : list(directory(owner))) {
                if (!kept.contains(file) && attributes(file)
                        .filter(found -> found.isRegularFile() && found.lastModifiedTime().toInstant().isBefore(before))
                        .isPresent()) {
                    Files.deleteIfExists(file);
                }
            }
            return deleteIfEmpty(directory(owner));
        }).mapEmpty();
    }

    @Override
    public Future<Usage> usage() {
        return call(() -> new Usage(usedBytes(), root.toFile().getUsableSpace(), root.toFile().getTotalSpace()));
    }

    private synchronized long usedBytes() throws IOException {
        var settled = Instant.now().minus(TIMESTAMP_PRECISION);
        var measured = new HashMap<Path, Measured>();
        long total = 0;
        for (var directory : directories()) {
            var modified = attributes(directory).map(found -> found.lastModifiedTime().toInstant()).orElse(settled);
            var known = sizes.get(directory);
            long bytes = known != null && known.modified().equals(modified) ? known.bytes() : measure(directory);
            if (modified.isBefore(settled)) {
                measured.put(directory, new Measured(modified, bytes));
            }
            total += bytes;
        }
        sizes = measured;
        return total;
    }

    private static long measure(Path directory) throws IOException {
        long blocks = 0;
        for (var file : list(directory)) {
            blocks += Math.ceilDiv(attributes(file).map(BasicFileAttributes::size).orElse(0L), BLOCK_BYTES);
        }
        return blocks * BLOCK_BYTES;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private static Optional<BasicFileAttributes> attributes(Path file) throws IOException {
        try {
            return Optional.of(Files.readAttributes(file, BasicFileAttributes.class));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private <T> Future<T> call(Callable<T> work) {
        return workers.executeBlocking(() -> {
            try {
                return work.call();
            } catch (IOException e) {
                var reason = String.valueOf(e.getMessage());
                throw reason.contains("No space left") || reason.contains("quota exceeded")
                        ? MemoryCodes.diskFull()
                        : new SwarmException(ErrorCode.UNAVAILABLE,
                                "the folder for the files of tasks cannot be used: " + e, e);
            }
        }, false).map(Objects::requireNonNull);
    }
}
