package io.claudeflow.swarm.workspace.files;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;

/** The files of a zip file that a person has made, without those that Finder and Explorer add. */
public final class ZipArchive implements Closeable {
    private static final Pattern SYSTEM_FILE = Pattern
            .compile("(?s)(.*/)?(__MACOSX/.*|\\.DS_Store|Thumbs\\.db|desktop\\.ini)");

    private final ZipFile zip;
    private final Function<byte[], Charset> detector;

    /**
     * @param name as the archive has it, so it is no safe path, and may occur twice
     * @param file its size is the one that the archive states. Reading it may throw {@link MemberException}
     */
    public record Member(String name, FileVersion file) {}

    /** One file cannot be unpacked. The message continues a sentence that begins with its name. */
    public static final class MemberException extends IOException {
        private static final long serialVersionUID = 1L;

        MemberException(String message) {
            super(message);
        }
    }

    /** @param detector tells the encoding of a text. Explorer writes names in the computer's code page, and Finder in UTF-8 without saying so */
    public ZipArchive(Path file, Function<byte[], Charset> detector) throws IOException {
        this.detector = detector;
        zip = ZipFile.builder().setPath(file).get();
    }

    public List<Member> members() {
        var entries = Collections.list(zip.getEntries());
        var charset = charsetOfNames(entries);
        return entries.stream()
                .filter(entry -> !entry.isDirectory())
                .map(entry -> new Member(name(entry, charset),
                        new FileVersion(FileVersion.Mode.PLAIN, entry.getSize(), () -> open(entry))))
                .filter(member -> !SYSTEM_FILE.matcher(member.name()).matches())
                .toList();
    }

    /** One name may be too short to show its encoding, so the detector gets all of them. */
    private Charset charsetOfNames(List<ZipArchiveEntry> entries) {
        var names = new ByteArrayOutputStream();
        entries.stream().filter(ZipArchive::lacksEncoding).forEach(entry -> {
            names.writeBytes(entry.getRawName());
            names.write('\n');
        });
        return detector.apply(names.toByteArray());
    }

    private static boolean lacksEncoding(ZipArchiveEntry entry) {
        return entry.getNameSource() == ZipArchiveEntry.NameSource.NAME;
    }

    private static String name(ZipArchiveEntry entry, Charset charset) {
        return (lacksEncoding(entry) ? new String(entry.getRawName(), charset) : entry.getName()).replace('\\', '/');
    }

    private InputStream open(ZipArchiveEntry entry) throws IOException {
        if (entry.getGeneralPurposeBit().usesEncryption()) {
            throw new MemberException("is encrypted; unpack it with its password");
        } else if (entry.isUnixSymlink()) {
            throw new MemberException("is a symbolic link, which is not followed");
        } else if (entry.getMethod() > ZipMethod.BZIP2.getCode() || !zip.canReadEntryData(entry)) {
            throw new MemberException("is compressed with an unusual method; unpack it first");
        }
        return new CheckedInputStream(zip.getInputStream(entry), new CRC32()) {
            private long left = entry.getSize();

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                left -= Math.max(0, count);
                if (left < 0 || (left == 0 || count < 0) && getChecksum().getValue() != entry.getCrc()) {
                    throw new MemberException("is damaged: its size or its checksum is wrong");
                }
                return count;
            }
        };
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
