package io.claudeflow.swarm.jobs.input;

import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;
import java.util.zip.Deflater;

/** Zip files that wait for their upload. They are in temporary files without a name, so not even a kill leaves them behind. */
final class PackedFiles implements Closeable {
    private final List<FileChannel> channels = new ArrayList<>();
    private final AtomicLong written = new AtomicLong();
    private final long maxBytes;
    private final BiPredicate<String, FileVersion> compressed;
    private final LongConsumer progress;

    /** @param content can be read once */
    record Archive(String name, long bytes, InputStream content) {}

    /** The zip files together have more than their limit. */
    static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /**
     * @param compressed selects the files that are stored as they are
     * @param progress is told on any thread how many further bytes have been read
     */
    PackedFiles(long maxBytes, BiPredicate<String, FileVersion> compressed, LongConsumer progress) {
        this.maxBytes = maxBytes;
        this.compressed = compressed;
        this.progress = progress;
    }

    /** Makes one archive for each group, on all processors. */
    List<Archive> pack(List<SortedMap<String, FileVersion>> groups) throws IOException, InterruptedException {
        var threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        try {
            var running = new ArrayList<Future<Archive>>();
            for (var files : groups) {
                var channel = FileChannel.open(Files.createTempFile("swarm-", ".zip"), StandardOpenOption.READ,
                        StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
                channels.add(channel);
                running.add(threads.submit(() -> pack(files, channel)));
            }
            var archives = new ArrayList<Archive>();
            for (var archive : running) {
                archives.add(archive.get());
            }
            return archives;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e);
        } finally {
            threads.shutdownNow();
        }
    }

    private Archive pack(SortedMap<String, FileVersion> files, FileChannel channel) throws IOException {
        var digest = Sha256.digest(files.values().stream().mapToLong(FileVersion::size).sum());
        ZipFiles.write(files, new DigestOutputStream(Channels.newOutputStream(channel), digest) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (written.addAndGet(length) > maxBytes) {
                    throw new TooLargeException();
                }
                super.write(bytes, offset, length);
            }

            @Override
            public void close() {
                // The archive is read next.
            }
        }, Deflater.BEST_SPEED, compressed, progress);
        return new Archive(StoredArchive.UPLOAD + HexFormat.of().formatHex(digest.digest()), channel.size(),
                Channels.newInputStream(channel.position(0)));
    }

    @Override
    public void close() throws IOException {
        for (var channel : channels) {
            channel.close();
        }
    }
}
