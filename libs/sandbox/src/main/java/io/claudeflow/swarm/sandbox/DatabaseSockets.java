package io.claudeflow.swarm.sandbox;

import io.claudeflow.swarm.workspace.environment.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/** Finds the socket files through which the clients of PostgreSQL and MySQL reach a server on this machine, unless they are given an address. Blocks. */
final class DatabaseSockets {
    private static final List<String> FOLDERS = List.of("/run/postgresql", "/var/run/postgresql", "/run/mysqld",
            "/var/run/mysqld", "/var/lib/mysql", "/tmp");

    private DatabaseSockets() {}

    static List<Path> find() {
        return FOLDERS.stream()
                .flatMap(folder -> FileTrees.children(Path.of(folder)).stream())
                .filter(file -> FileTrees.name(file).matches("\\.s\\.PGSQL\\.\\d+|mysqld?\\.sock"))
                .filter(DatabaseSockets::isSpecialFile)
                .toList();
    }

    /** Anybody may leave a link with such a name in /tmp. */
    private static boolean isSpecialFile(Path file) {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS).isOther();
        } catch (IOException gone) {
            return false;
        }
    }
}
