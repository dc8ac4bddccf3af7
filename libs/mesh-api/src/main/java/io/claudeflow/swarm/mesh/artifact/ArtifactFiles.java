package io.claudeflow.swarm.mesh.artifact;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/** Finds the artifacts in a step's folder, and unpacks their zip files. No path leads out of the folder. Blocking. */
public final class ArtifactFiles {
    /** The most paths in a task's spec. */
    public static final int MOST_PATHS = 32;
    /** The most files of one step. */
    public static final int MOST_FILES = 100_000;
    /** Zip's extra field "ASi Unix" with the mode 0755: its id, length, checksum, mode, and zeros for device, user and group. */
    private static final byte[] EXECUTABLE = HexFormat.of()
            .parseHex("6e75" + "0e00" + "bbfab850" + "ed81" + "0000000000000000");

    private ArtifactFiles() {}

    /** Why a path of {@code spec.artifacts} is not allowed; null: it is. */
    public static @Nullable String problem(String path) {
        return path.isEmpty() || path.startsWith("/") || path.indexOf('\0') >= 0
                || List.of(path.split("/", -1)).contains("..")
                        ? "artifacts: '" + path
                                + "' is not inside the step's folder; give a relative path without '..', for example out/report.pdf"
                        : null;
    }

    /**
     * The regular files at and below these paths or patterns, relative to the folder. Paths that do not exist are left out. Symbolic links are followed,
     * and fail if they lead out of the folder.
     *
     * @param folder a real path
     */
    public static SortedSet<Path> find(Path folder, List<String> paths) throws IOException {
        var files = new TreeSet<Path>();
        for (var path : paths) {
            for (var start : PathPattern.expand(folder, path)) {
                Files.walkFileTree(start, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE,
                        new Finder(folder, files));
            }
        }
        return files;
    }

    /** Fails if these are more files than a step may have. */
    public static void checkCount(Collection<Path> files) throws IOException {
        if (files.size() > MOST_FILES) {
            throw new IOException(
                    "there are more than " + MOST_FILES + " files; pack them into one, for example with tar");
        }
    }

    private static final class Finder extends SimpleFileVisitor<Path> {
        private final Path folder;
        private final Set<Path> files;

        Finder(Path folder, Set<Path> files) {
            this.folder = folder;
            this.files = files;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
            requireInside(folder, directory);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            requireInside(folder, file);
            if (attributes.isRegularFile()) {
                files.add(folder.relativize(file));
                checkCount(files);
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException cause) throws IOException {
            throw new IOException(folder.relativize(file) + (cause instanceof FileSystemLoopException
                    ? " is a symbolic link to a folder above it"
                    : " cannot be read"), cause);
        }
    }

    private static void requireInside(Path folder, Path path) throws IOException {
        if (!Files.exists(path) || !path.toRealPath().startsWith(folder)) {
            throw new IOException("a symbolic link leads '" + folder.relativize(path)
                    + "' out of the folder, or nowhere; use a copy instead of the link");
        }
    }

    /**
     * Unpacks an archive, and replaces files of the same names. Each file appears only when it is whole.
     *
     * @param folder a real path
     * @param target returns the file in the folder for the name of an entry; null: the entry is left out
     */
    static void unpack(InputStream archive, Path folder, Function<String, @Nullable Path> target) throws IOException {
        try (var zip = new ZipInputStream(archive)) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (problem(entry.getName()) != null || folder.resolve(entry.getName()).normalize().equals(folder)) {
                    throw new IOException(
                            "the archive has the path '" + entry.getName() + "', which is not inside the folder");
                }
                var file = target.apply(entry.getName());
                if (file != null && !entry.isDirectory()) {
                    write(zip, folder, file, Arrays.equals(entry.getExtra(), EXECUTABLE));
                }
            }
            // A stream may check its content at its end, which comes after the last entry.
            archive.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static void write(InputStream content, Path folder, Path file, boolean executable) throws IOException {
        var parent = folder;
        var names = folder.relativize(file);
        for (int at = 0; at < names.getNameCount() - 1; at++) {
            parent = parent.resolve(names.getName(at));
            if (!Files.exists(parent, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectory(parent);
            }
            requireInside(folder, parent);
        }
        var partial = parent.resolve(".partial-" + UUID.randomUUID());
        try {
            Files.copy(content, partial);
            if (executable && !partial.toFile().setExecutable(true, false)) {
                throw new IOException(names + " cannot be made executable");
            }
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
