package io.claudeflow.swarm.workspace.environment;

import io.claudeflow.swarm.kit.text.NativeDigest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Records the attributes of files in git's index, which tells git that they are unchanged. Git would read and hash each of them to find that out.
 * The format is described in {@code man gitformat-index}.
 */
final class GitIndex {
    private static final int VERSION = 2;
    private static final int VERSION_OFFSET = 4;
    private static final int COUNT_OFFSET = 8;
    private static final int HEADER_BYTES = 12;
    private static final int ATTRIBUTE_BYTES = 40;
    private static final int FLAG_BYTES = 2;
    private static final int ALIGNMENT = 8;

    private GitIndex() {}

    /**
     * Leaves an index of another version as it is.
     *
     * @param algorithm the hash function of the repository
     * @param unchanged whether the file at that path has the content that the index names
     */
    static void markUnchanged(Path top, String algorithm, Predicate<String> unchanged) throws IOException {
        var file = top.resolve(".git/index");
        var bytes = Files.readAllBytes(file);
        var index = ByteBuffer.wrap(bytes);
        if (index.getInt(VERSION_OFFSET) != VERSION) {
            return;
        }
        var checksum = NativeDigest.of(algorithm, 0);
        int idBytes = checksum.getDigestLength();
        int entry = HEADER_BYTES;
        for (int left = index.getInt(COUNT_OFFSET); left > 0; left--) {
            int name = entry + ATTRIBUTE_BYTES + idBytes + FLAG_BYTES;
            int end = name;
            while (bytes[end] != 0) {
                end++;
            }
            var path = new String(bytes, name, end - name, StandardCharsets.UTF_8);
            if (unchanged.test(path)) {
                putAttributes(top.resolve(path), index.position(entry));
            }
            entry += Math.ceilDiv(end + 1 - entry, ALIGNMENT) * ALIGNMENT;
        }
        checksum.update(bytes, 0, bytes.length - idBytes);
        index.put(bytes.length - idBytes, checksum.digest());
        Files.write(file, bytes);
    }

    private static void putAttributes(Path file, ByteBuffer entry) throws IOException {
        var all = Files.readAttributes(file, "unix:ctime,lastModifiedTime,dev,ino,uid,gid,size",
                LinkOption.NOFOLLOW_LINKS);
        for (var name : List.of("ctime", "lastModifiedTime", "dev", "ino", "mode", "uid", "gid", "size")) {
            if (name.equals("mode")) {
                // It is that of the commit, and stays.
                entry.position(entry.position() + Integer.BYTES);
            } else if (all.get(name) instanceof FileTime time) {
                var instant = time.toInstant();
                entry.putInt((int) instant.getEpochSecond()).putInt(instant.getNano());
            } else {
                entry.putInt(((Number) Objects.requireNonNull(all.get(name))).intValue());
            }
        }
    }
}
