package io.claudeflow.swarm.workspace.files;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.NativeDigest;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.kit.text.TextDecoder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.apache.commons.compress.utils.BoundedSeekableByteChannelInputStream;
import org.jspecify.annotations.Nullable;

/** The content of a file, or the target of a symbolic link, wherever it is kept. */
public record FileVersion(Mode mode, long size, Content content) {
    private static final Pattern BINARY = Pattern.compile("[\\x00-\\x06]|\\A%PDF-");

    /** The kinds of files that git tells apart. */
    public enum Mode {
        PLAIN(0100644),
        EXECUTABLE(0100755),
        LINK(0120000);

        private final int bits;

        Mode(int bits) {
            this.bits = bits;
        }

        public static Mode of(int bits) {
            return (bits & 0170000) == LINK.bits ? LINK : (bits & 0100) == 0 ? PLAIN : EXECUTABLE;
        }

        public int bits() {
            return bits;
        }
    }

    /** It can be opened any number of times. */
    public interface Content {
        InputStream open() throws IOException;
    }

    /** Content that never changes, so that its digest is computed only once. */
    static final class Immutable implements Content {
        private final Content content;
        private volatile @Nullable String digest;

        Immutable(Content content) {
            this.content = content;
        }

        @Override
        public InputStream open() throws IOException {
            return content.open();
        }
    }

    public static FileVersion of(byte[] bytes) {
        return new FileVersion(Mode.PLAIN, bytes.length, () -> new ByteArrayInputStream(bytes));
    }

    /** A range of an open file, which the caller closes. */
    public static FileVersion of(SeekableByteChannel channel, long offset, long length) {
        return new FileVersion(Mode.PLAIN, length,
                () -> new BoundedSeekableByteChannelInputStream(offset, length, channel));
    }

    public static FileVersion of(Path file) throws IOException {
        var attributes = Files.readAttributes(file, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (attributes.isSymbolicLink()) {
            var target = of(Files.readSymbolicLink(file).toString().getBytes(StandardCharsets.UTF_8));
            return new FileVersion(Mode.LINK, target.size, target.content);
        }
        if (!attributes.isRegularFile()) {
            throw new IOException(file.getFileName() + " is not a file");
        }
        return new FileVersion(
                attributes.permissions().contains(PosixFilePermission.OWNER_EXECUTE) ? Mode.EXECUTABLE : Mode.PLAIN,
                attributes.size(),
                () -> Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS));
    }

    /** Only for a size that fits the heap. */
    public byte[] bytes() throws IOException {
        return head(Math.toIntExact(size));
    }

    /** The first bytes of the content. */
    public byte[] head(int maxBytes) throws IOException {
        try (var in = content.open()) {
            return in.readNBytes(maxBytes);
        }
    }

    /** Fails unless the content has the stated size. */
    public void copyTo(OutputStream out) throws IOException {
        try (var in = content.open()) {
            var buffer = new byte[Math.clamp(size, 1, 64 << 10)];
            long left = size;
            for (int count = in.read(buffer); count >= 0 && (left -= count) >= 0; count = in.read(buffer)) {
                out.write(buffer, 0, count);
            }
            if (left != 0) {
                throw new IOException("a file does not have its stated size of " + size
                        + " bytes; it may have changed while it was read");
            }
        }
    }

    /** The SHA-256 of its content. A file of an archive is read only for the first call. */
    public String digest() throws IOException {
        if (!(content instanceof Immutable immutable)) {
            return computeDigest();
        }
        var digest = immutable.digest;
        if (digest == null) {
            digest = computeDigest();
            immutable.digest = digest;
        }
        return digest;
    }

    private String computeDigest() throws IOException {
        var digest = Sha256.digest(size);
        copyTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return HexFormat.of().formatHex(digest.digest());
    }

    /** The name of its content in git. */
    String id() throws IOException {
        return id("SHA-1");
    }

    /** The same in a repository with that hash function. */
    public String id(String algorithm) throws IOException {
        var digest = NativeDigest.of(algorithm, size);
        copyAsBlob(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Writes it as an object of git before compression. */
    public void copyAsBlob(OutputStream out) throws IOException {
        out.write(("blob " + size + "\0").getBytes(StandardCharsets.US_ASCII));
        copyTo(out);
    }

    /** Null stands for no file. */
    public static boolean same(@Nullable FileVersion one, @Nullable FileVersion other) throws IOException {
        if (one == null || other == null) {
            return one == null && other == null;
        }
        return one.mode == other.mode && one.size == other.size && one.id().equals(other.id());
    }

    /** Its text for a prompt. Fails with a sentence that names the file if it is not text, or is too long. */
    public String text(String name, int maxBytes) throws IOException {
        if (mode == Mode.LINK) {
            throw new IOException(name + " is a symbolic link, which is not followed");
        }
        if (size > maxBytes) {
            throw new IOException(
                    name + " has more than " + (maxBytes >> 10) + " KiB, which is too long for a prompt; split it");
        }
        try {
            var text = TextDecoder.read(bytes());
            if (!BINARY.matcher(text).find()) {
                return text;
            }
        } catch (SwarmException notUnicode) {
            // It is reported below.
        }
        throw new IOException(name
                + " is a binary file, or text that is not Unicode; convert it to UTF-8, or give the model the tool shell");
    }
}
