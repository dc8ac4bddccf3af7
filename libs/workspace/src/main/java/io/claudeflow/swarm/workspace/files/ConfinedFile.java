package io.claudeflow.swarm.workspace.files;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A file of a folder in which sandboxed processes are running. They could replace a folder on its path by a link just after that path was
 * checked, so each folder is opened from the one above it, where the system allows that.
 */
public record ConfinedFile(Folder folder, String path) {
    private interface Action<T> {
        /** @param parent null: the system has no such streams, and the name is the whole path */
        T apply(@Nullable SecureDirectoryStream<Path> parent, Path name) throws IOException;
    }

    /** Its content ends at the present size, because a server may go on writing its log. */
    public FileVersion version() throws IOException {
        var seen = FileVersion.of(folder.resolve(path));
        return seen.mode() == FileVersion.Mode.LINK
                ? seen
                : new FileVersion(seen.mode(), seen.size(), () -> ZipFiles.range(read(), 0, seen.size()));
    }

    /** A file that exists keeps its mode. */
    public void write(byte[] content) throws IOException {
        Files.createDirectories(folder.resolve(path).resolveSibling(""));
        var mode = PosixFilePermissions.asFileAttribute(
                PosixFilePermissions.fromString(Files.isExecutable(folder.resolve(path)) ? "rwxr-xr-x" : "rw-r--r--"));
        if (Files.exists(folder.resolve(path), LinkOption.NOFOLLOW_LINKS)) {
            delete();
        }
        var options = Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
        try (var out = Channels.newOutputStream(this.<SeekableByteChannel>apply((parent, name) -> parent == null
                ? Files.newByteChannel(name, options, mode)
                : parent.newByteChannel(name, options, mode)))) {
            out.write(content);
        }
    }

    public void delete() throws IOException {
        boolean isFolder = Files.isDirectory(folder.resolve(path), LinkOption.NOFOLLOW_LINKS);
        var _ = apply((parent, name) -> {
            if (parent == null) {
                Files.delete(name);
            } else if (isFolder) {
                parent.deleteDirectory(name);
            } else {
                parent.deleteFile(name);
            }
            return name;
        });
    }

    private SeekableByteChannel read() throws IOException {
        var options = Set.<OpenOption>of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
        return apply((parent,
                name) -> parent == null ? Files.newByteChannel(name, options) : parent.newByteChannel(name, options));
    }

    private <T> T apply(Action<T> action) throws IOException {
        Folder.check(path);
        try (var root = Files.newDirectoryStream(folder.root())) {
            return root instanceof SecureDirectoryStream<Path> secure
                    ? below(secure, Path.of(path), action)
                    : action.apply(null, folder.resolve(path));
        }
    }

    private static <T> T below(SecureDirectoryStream<Path> parent, Path rest, Action<T> action) throws IOException {
        if (rest.getNameCount() == 1) {
            return action.apply(parent, rest);
        }
        try (var next = parent.newDirectoryStream(rest.getName(0), LinkOption.NOFOLLOW_LINKS)) {
            return below(next, rest.subpath(1, rest.getNameCount()), action);
        }
    }
}
