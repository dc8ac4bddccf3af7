package io.claudeflow.swarm.workspace.secret;

import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.TreeMap;

/** Lists the files of the user's machine whose secrets a step may meet in what it borrows. */
public final class BorrowedSecrets {
    private final Map<String, FileVersion> files = new TreeMap<>();

    private BorrowedSecrets() {}

    /**
     * Returns the files that the user has named, those of the rest of the repository, and the hidden files of the project. A step cannot read a hidden
     * {@code .env}, but a bundler may have copied its values into the build output.
     */
    public static Map<String, FileVersion> files(Borrowed list) throws IOException {
        var found = new BorrowedSecrets();
        for (var item : list.project().items()) {
            if (item.kind() == Borrowed.Kind.DEPENDENCIES) {
                found.addTree(Path.of(item.from()));
            }
        }
        var root = list.layout().root();
        if (root != null) {
            for (var path : list.repository().neighbours()) {
                found.add(path, Path.of(root, path));
            }
        }
        var directory = list.layout().ownPath(list.layout().work());
        if (directory.isPresent()) {
            for (var path : list.hidden().paths()) {
                found.add(path, directory.get().resolve(path));
            }
        }
        return found.files;
    }

    private void addTree(Path top) throws IOException {
        var above = top.resolveSibling("");
        Files.walkFileTree(top, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                add(file.equals(top) ? file.toString() : above.relativize(file).toString(), file);
                return FileVisitResult.CONTINUE;
            }

            /** A step cannot read such a file either. */
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private void add(String path, Path file) throws IOException {
        if (SearchedFile.of(path).isPresent() && Files.isRegularFile(file) && Files.isReadable(file)) {
            files.put(path, FileVersion.of(file.toRealPath()));
        }
    }
}
