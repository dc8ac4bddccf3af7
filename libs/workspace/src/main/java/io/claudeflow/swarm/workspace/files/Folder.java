package io.claudeflow.swarm.workspace.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and writes the files below one folder by their relative paths. No path leads out of it, through a link, or into {@code .git}. */
public record Folder(Path root) {
    private static final int MAX_LINK_BYTES = 4_096;

    public static void check(String path) throws IOException {
        for (var name : path.split("/", -1)) {
            if (name.isEmpty() || name.equals(".") || name.equals("..") || name.equalsIgnoreCase(".git")
                    || name.indexOf('\0') >= 0) {
                throw new IOException(
                        "'" + path + "' has to be a relative path inside the folder, without '..' and '.git'");
            }
        }
    }

    /** Its last name may still be a link. */
    public Path resolve(String path) throws IOException {
        check(path);
        var file = below(path);
        for (var parent = file.getParent(); parent != null && !parent.equals(root); parent = parent.getParent()) {
            requireNoLink(parent);
        }
        return file;
    }

    private void requireNoLink(Path folder) throws IOException {
        if (Files.isSymbolicLink(folder)) {
            throw new IOException(root.relativize(folder) + " is a symbolic link, which is not followed");
        }
    }

    private Path below(String path) throws IOException {
        try {
            return root.resolve(path);
        } catch (InvalidPathException e) {
            throw new IOException("'" + path + "' cannot be the name of a file here; give the agent LANG=C.UTF-8", e);
        }
    }

    /** Replaces a file or a link of that name. */
    public Path write(String path, FileVersion version) throws IOException {
        var file = resolve(path);
        var parent = Objects.requireNonNull(file.getParent());
        if (!Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        Files.deleteIfExists(file);
        return create(path, file, version);
    }

    /** Writes files into an empty folder. It looks at each of their folders only once. */
    void fill(Map<String, FileVersion> files, FileTimes times) throws IOException {
        var folders = new HashSet<>(Set.of(root));
        for (var entry : files.entrySet()) {
            check(entry.getKey());
            var file = below(entry.getKey());
            createFolder(Objects.requireNonNull(file.getParent()), folders);
            Path written;
            try {
                written = create(entry.getKey(), file, entry.getValue());
            } catch (FileAlreadyExistsException sameNameInOtherCase) {
                Files.delete(file);
                folders.retainAll(Set.of(root));
                written = create(entry.getKey(), file, entry.getValue());
            }
            if (entry.getValue().mode() != FileVersion.Mode.LINK) {
                Files.setLastModifiedTime(written, times.of(entry.getKey()));
            }
        }
    }

    private void createFolder(Path folder, Set<Path> known) throws IOException {
        if (known.add(folder)) {
            createFolder(Objects.requireNonNull(folder.getParent()), known);
            try {
                Files.createDirectory(folder);
            } catch (FileAlreadyExistsException e) {
                requireNoLink(folder);
            }
        }
    }

    private static Path create(String path, Path file, FileVersion version) throws IOException {
        if (version.mode() == FileVersion.Mode.LINK) {
            if (version.size() > MAX_LINK_BYTES) {
                throw new IOException("the target of the link " + path + " is too long");
            }
            return Files.createSymbolicLink(file, Path.of(new String(version.bytes(), StandardCharsets.UTF_8)));
        }
        try (var out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
            version.copyTo(out);
        }
        return version.mode() == FileVersion.Mode.EXECUTABLE
                ? Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"))
                : file;
    }

    /** Also sets the time of a file that is not a link. */
    public Path write(String path, FileVersion version, FileTime time) throws IOException {
        var written = write(path, version);
        return version.mode() == FileVersion.Mode.LINK ? written : Files.setLastModifiedTime(written, time);
    }

    /** Also deletes the folders that become empty. */
    public void delete(String path) throws IOException {
        var file = resolve(path);
        Files.deleteIfExists(file);
        var parent = file.getParent();
        while (parent != null && !parent.equals(root) && parent.toFile().delete()) {
            parent = parent.getParent();
        }
    }

    /** Deletes the folder with all that is in it. Go's module cache, for example, has folders that may not be written. */
    public void remove() throws IOException {
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                var _ = Files.isWritable(folder) || folder.toFile().setWritable(true);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            /** An overlay leaves a folder that may not even be read. */
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (!(failure instanceof AccessDeniedException) || Files.isReadable(file) && Files.isExecutable(file)) {
                    throw failure;
                }
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
                new Folder(file).remove();
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException failure) throws IOException {
                if (failure != null) {
                    throw failure;
                }
                Files.delete(folder);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
