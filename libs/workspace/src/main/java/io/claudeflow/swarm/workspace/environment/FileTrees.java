package io.claudeflow.swarm.workspace.environment;

import io.claudeflow.swarm.workspace.files.Folder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Copies and measures folders without following their links. */
public final class FileTrees {
    private FileTrees() {}

    /** Sorted. Empty if it is no folder, or cannot be read. */
    public static List<Path> children(Path folder) {
        try (var children = Files.list(folder)) {
            return children.sorted().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    static List<Path> newestFirst(Path folder) {
        var times = children(folder).stream()
                .collect(Collectors.toMap(child -> child, child -> child.toFile().lastModified()));
        return times.entrySet()
                .stream()
                .sorted(Map.Entry.<Path, Long>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }

    public static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    /** Files keep their modes and times. Sockets and pipes are left out. */
    static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.resolveSibling(""));
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                Files.createDirectory(to.resolve(from.relativize(folder)));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (!attributes.isOther()) {
                    Files.copy(file, to.resolve(from.relativize(file)), LinkOption.NOFOLLOW_LINKS,
                            StandardCopyOption.COPY_ATTRIBUTES);
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    static List<Path> files(Path folder) throws IOException {
        try (var files = Files.find(folder, Integer.MAX_VALUE, (_, attributes) -> attributes.isRegularFile())) {
            return files.toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Whether it is a file that only makes git keep its folder. */
    public static boolean keepsFolder(Path file) {
        return name(file).matches("\\.(gitignore|gitkeep|keep)");
    }

    static void setTimes(Path file, FileTime changed, FileTime read) throws IOException {
        Files.getFileAttributeView(file, BasicFileAttributeView.class).setTimes(changed, read, null);
    }

    /** Whether a file has been read since that time, and none has been written. A single file counts as read. */
    static boolean isReadOnlySince(Path folder, FileTime time) throws IOException {
        boolean read = !Files.isDirectory(folder);
        for (var file : files(folder)) {
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            if (attributes.lastModifiedTime().compareTo(time) > 0 && attributes.size() > 0) {
                return false;
            }
            read |= attributes.lastAccessTime().compareTo(time) > 0;
        }
        return read;
    }

    public static void remove(Path path) throws IOException {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            new Folder(path).remove();
        }
    }
}
