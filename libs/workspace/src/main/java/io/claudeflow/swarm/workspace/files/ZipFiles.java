package io.claudeflow.swarm.workspace.files;

import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.AsiExtraField;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.BoundedSeekableByteChannelInputStream;

/** Zip files with modes and links, as {@code zip --symlinks} and {@code git archive} write them. Equal files give equal bytes. */
public final class ZipFiles {
    /** A small archive can claim any size. */
    public static final long MAX_UNPACKED_BYTES = 8L << 30;
    private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 0, 0);
    private static final int BUFFER_BYTES = 64 << 10;
    /** For a smaller file, trying whether it can be compressed saves too little. */
    private static final long MIN_STORED_BYTES = 256 << 10;
    /** One buffer of this many is the sample of a file. */
    private static final int SAMPLE_INTERVAL = 32;
    private static final double USELESS_RATIO = 0.97;

    /** An upload has an empty folder of this name if its files are from a git repository. */
    public static final String REPOSITORY = ".git/";

    private ZipFiles() {}

    /** The library turns a backslash into a slash, unless the entry is already known to be from Unix when it gets its name. */
    private static final class UnixEntry extends ZipArchiveEntry {
        UnixEntry(String name, FileVersion.Mode mode) {
            super(name);
            setUnixMode(name.endsWith("/") ? 040755 : mode.bits());
            setName(name);
        }
    }

    /** @param emptyFolders each ends with a slash */
    public record Index(NavigableMap<String, FileVersion> files, List<String> emptyFolders) {}

    /** Closes the stream. A name that ends with a slash is an empty folder. */
    public static void write(SortedMap<String, FileVersion> files, OutputStream target) throws IOException {
        write(files, target, Deflater.BEST_SPEED);
    }

    /** The same with that level of {@link Deflater}. */
    public static void write(SortedMap<String, FileVersion> files, OutputStream target, int level) throws IOException {
        write(files, target, level, (_, _) -> false, _ -> {});
    }

    /**
     * @param compressed selects the files that are stored as they are, without a trial
     * @param progress is told how many further bytes of the files have been written
     */
    public static void write(SortedMap<String, FileVersion> files, OutputStream target, int level,
            BiPredicate<String, FileVersion> compressed, LongConsumer progress) throws IOException {
        try (var zip = new ZipArchiveOutputStream(new BufferedOutputStream(target, BUFFER_BYTES))) {
            zip.setLevel(level);
            for (var file : files.entrySet()) {
                var entry = new UnixEntry(file.getKey(), file.getValue().mode());
                entry.setSize(file.getValue().size());
                entry.setTime(TIME.atZone(ZoneId.systemDefault()).toInstant().toEpochMilli());
                if (file.getValue().mode() == FileVersion.Mode.EXECUTABLE) {
                    // The mode is in the index at the end, which comes too late for those who unpack a stream.
                    var unix = new AsiExtraField();
                    unix.setMode(0755);
                    entry.addExtraField(unix);
                }
                if (compressed.test(file.getKey(), file.getValue())) {
                    var checksum = new CRC32();
                    file.getValue().copyTo(new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
                    store(entry, checksum);
                } else if (level != Deflater.NO_COMPRESSION && file.getValue().size() >= MIN_STORED_BYTES) {
                    storeIfIncompressible(file.getValue(), entry);
                }
                zip.putArchiveEntry(entry);
                file.getValue().copyTo(new FilterOutputStream(zip) {
                    @Override
                    public void write(byte[] bytes, int offset, int length) throws IOException {
                        zip.write(bytes, offset, length);
                        progress.accept(length);
                    }
                });
                zip.closeArchiveEntry();
            }
        }
    }

    /** Deflating a photo takes many times as long as reading it twice. */
    private static void storeIfIncompressible(FileVersion file, ZipArchiveEntry entry) throws IOException {
        var checksum = new CRC32();
        var buffer = new byte[BUFFER_BYTES];
        try (var in = file.content().open(); var deflater = new Deflater(Deflater.BEST_SPEED)) {
            var sample = new DeflaterOutputStream(OutputStream.nullOutputStream(), deflater, BUFFER_BYTES);
            for (long block = 0; block * BUFFER_BYTES < file.size(); block++) {
                int count = in.readNBytes(buffer, 0, BUFFER_BYTES);
                checksum.update(buffer, 0, count);
                // The first block often has a header, which is not like the rest.
                if (block % SAMPLE_INTERVAL == 1) {
                    sample.write(buffer, 0, count);
                }
            }
            sample.finish();
            if (deflater.getBytesWritten() > deflater.getBytesRead() * USELESS_RATIO) {
                store(entry, checksum);
            }
        }
    }

    /** An entry that is only stored needs its checksum in advance. */
    private static void store(ZipArchiveEntry entry, CRC32 checksum) {
        entry.setMethod(ZipEntry.STORED);
        entry.setCrc(checksum.getValue());
    }

    /** Reads its index. The content is read from the archive when it is needed, so that has to stay. */
    public static NavigableMap<String, FileVersion> read(Path archive) throws IOException {
        return index(archive).files();
    }

    /** The same with its empty folders. */
    public static Index index(Path archive) throws IOException {
        var folders = new ArrayList<String>();
        var files = new TreeMap<String, FileVersion>();
        long bytes = 0;
        try (var zip = ZipFile.builder().setPath(archive).get()) {
            for (var entry : Collections.list(zip.getEntries())) {
                bytes += entry.getSize();
                if (bytes > MAX_UNPACKED_BYTES || files.size() + folders.size() > 2 * FolderScan.MAX_FILES) {
                    throw new IOException("the archive has too many files, or more than 8 GiB when it is unpacked");
                }
                if (entry.isDirectory()) {
                    folders.add(entry.getName());
                } else {
                    Folder.check(entry.getName());
                    files.put(entry.getName(), version(() -> FileChannel.open(archive), entry));
                }
            }
        }
        folders.removeIf(folder -> FolderScan.covers(files.navigableKeySet(), folder));
        return new Index(Collections.unmodifiableNavigableMap(files), folders);
    }

    /** Opens an archive any number of times. */
    public interface Opener {
        SeekableByteChannel open() throws IOException;
    }

    /** Finds the first file with such a name. It reads only the index and the header of that file, so the archive may be far away. */
    public static Optional<Map.Entry<String, FileVersion>> find(Opener archive, Predicate<String> wanted)
            throws IOException {
        try (var zip = ZipFile.builder().setSeekableByteChannel(archive.open()).setIgnoreLocalFileHeader(true).get()) {
            for (var entry : Collections.list(zip.getEntries())) {
                if (!entry.isDirectory() && wanted.test(entry.getName())) {
                    // Opening an entry reads the offset of its data.
                    zip.getRawInputStream(entry).close();
                    return Optional.of(Map.entry(entry.getName(), version(archive, entry)));
                }
            }
            return Optional.empty();
        }
    }

    private static FileVersion version(Opener archive, ZipArchiveEntry entry) throws IOException {
        boolean stored = entry.getMethod() == ZipEntry.STORED;
        if (!stored && entry.getMethod() != ZipEntry.DEFLATED || entry.getGeneralPurposeBit().usesEncryption()) {
            throw new IOException(entry.getName() + " is encrypted, or compressed with another method than deflate");
        }
        long offset = entry.getDataOffset();
        long length = entry.getCompressedSize();
        return new FileVersion(FileVersion.Mode.of(entry.getUnixMode()), entry.getSize(),
                new FileVersion.Immutable(() -> {
                    var raw = range(archive.open(), offset, length);
                    return stored ? raw : new InflaterInputStream(raw, new Inflater(true), 8 << 10) {
                        @Override
                        public void close() throws IOException {
                            inf.end();
                            super.close();
                        }
                    };
                }));
    }

    /** Closing the stream closes the channel. */
    static InputStream range(SeekableByteChannel channel, long offset, long length) {
        return new BoundedSeekableByteChannelInputStream(offset, length, channel) {
            @Override
            public void close() throws IOException {
                channel.close();
            }
        };
    }
}
