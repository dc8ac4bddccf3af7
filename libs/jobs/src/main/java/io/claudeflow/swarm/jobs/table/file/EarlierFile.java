package io.claudeflow.swarm.jobs.table.file;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.tables.table.InputTable;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The existing file that a table is about to replace. */
final class EarlierFile {
    private static final String COPY = ".swarm-copy-";
    private static final Pattern COPY_NAME = Pattern
            .compile("(?is).*" + Pattern.quote(COPY) + "[0-9]+\\.(csv|xlsx|jsonl)");
    /** An extended attribute with the SHA-256 that a CSV or JSON Lines file had when it was written. */
    private static final String DIGEST = "swarm.sha256";

    private static final int MAX_COMPARED_BYTES = 32 << 20;

    private final Path path;
    private final List<Object> version;

    EarlierFile(Path path) throws IOException {
        this.path = path;
        version = version();
    }

    private List<Object> version() throws IOException {
        var attributes = Files.readAttributes(path, BasicFileAttributes.class);
        return List.of(attributes.size(), attributes.lastModifiedTime(), String.valueOf(attributes.fileKey()));
    }

    /**
     * Whether the file's permissions forbid writing. This needs its own check, because a rename replaces such a file anyway, and root may write any
     * file.
     */
    static boolean isReadOnly(Path file) {
        try {
            return !PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).contains("w")
                    || !Files.isWritable(file);
        } catch (IOException absent) {
            return false;
        }
    }

    /** Gives the new file the permissions, the group and the owner of the earlier file. */
    static void passOnAccess(Path earlier, Path written) throws IOException {
        var access = Files.readAttributes(earlier, PosixFileAttributes.class);
        var view = Files.getFileAttributeView(written, PosixFileAttributeView.class);
        view.setPermissions(access.permissions());
        try {
            view.setGroup(access.group());
            view.setOwner(access.owner());
        } catch (FileSystemException notAllowed) {
            // Only a member of a group may give a file to that group, and only root may change the owner.
        }
    }

    boolean wasSavedMeanwhile() throws IOException {
        return !version.equals(version());
    }

    /** Returns the lock file of a program that has the file open. */
    Optional<Path> lock() {
        var name = String.valueOf(path.getFileName());
        return Stream.of("~$" + name, ".~lock." + name + "#")
                .map(path::resolveSibling)
                .filter(Files::exists)
                .findFirst();
    }

    /** Whether the swarm has written exactly these bytes, or the new file begins with them. */
    boolean isReplaceableBy(Path written) throws IOException {
        long mismatch = Files.mismatch(path, written);
        if (mismatch < 0 || mismatch == Files.size(path)) {
            return true;
        }
        var digest = digest(path);
        var stored = ByteBuffer.allocate(digest.remaining());
        try {
            var attributes = Files.getFileAttributeView(path, UserDefinedFileAttributeView.class);
            return attributes != null && attributes.read(DIGEST, stored) > 0 && stored.flip().equals(digest);
        } catch (IOException absent) {
            return false;
        }
    }

    /**
     * Whether an item that has an answer in this CSV or JSON Lines file has no answer in the new file. The first {@code nameColumns} columns identify an
     * item.
     */
    boolean hasAnswersThatAreNotIn(Path written, int nameColumns) throws IOException {
        if (Math.max(Files.size(path), Files.size(written)) > MAX_COMPARED_BYTES) {
            return true;
        }
        try {
            return !Collections.disjoint(items(path, nameColumns, false), items(written, nameColumns, true));
        } catch (IllegalArgumentException unreadable) {
            return true;
        }
    }

    private static Set<List<String>> items(Path file, int nameColumns, boolean failed) throws IOException {
        var items = new HashSet<List<String>>();
        for (var line : InputTable.read(Files.readAllBytes(file), null, MAX_COMPARED_BYTES, _ -> {}).rows()) {
            var row = Json.read(line.getBytes(StandardCharsets.UTF_8));
            // A column of the input table can have that name too.
            var error = row.properties()
                    .stream()
                    .skip(nameColumns)
                    .filter(cell -> cell.getKey().matches("(result\\.)*error"))
                    .reduce((_, last) -> last);
            if (error.filter(cell -> !cell.getValue().asText("").isEmpty()).isPresent() == failed) {
                items.add(row.valueStream().limit(nameColumns).map(JsonNode::asText).toList());
            }
        }
        return items;
    }

    /** Lets a later run see whether the file was changed. */
    static void stamp(Path written) throws IOException {
        var digest = digest(written);
        try {
            var attributes = Files.getFileAttributeView(written, UserDefinedFileAttributeView.class);
            if (attributes != null) {
                attributes.write(DIGEST, digest);
            }
        } catch (IOException unsupported) {
            // On a file system without such attributes, the next run keeps a copy.
        }
    }

    private static ByteBuffer digest(Path file) throws IOException {
        return StandardCharsets.US_ASCII.encode(FileVersion.of(file).digest());
    }

    /** Copies the file to an unused name in the same folder. */
    Path keep() throws IOException {
        var name = String.valueOf(path.getFileName());
        int dot = name.lastIndexOf('.') < 0 ? name.length() : name.lastIndexOf('.');
        for (int number = 1;; number++) {
            var copy = path.resolveSibling(name.substring(0, dot) + COPY + number + name.substring(dot));
            try {
                return Files.copy(path, copy, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
            } catch (FileAlreadyExistsException taken) {
                // An earlier copy is never replaced.
            }
        }
    }

    static boolean isCopy(String name) {
        return COPY_NAME.matcher(name).matches();
    }
}
