package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The output of a conversion. A short one is in the heap. A long one is in a file without a name, which is gone when the agent is killed. */
final class ConvertedBytes implements Closeable {
    /** Each waiting conversation may hold this much outside the {@link DocumentMemory}. */
    private static final int MAX_HEAP_BYTES = 32 << 10;

    private final byte[] bytes;
    private final @Nullable FileChannel file;
    private final long length;

    private ConvertedBytes(byte[] bytes, @Nullable FileChannel file, long length) {
        this.bytes = bytes;
        this.file = file;
        this.length = length;
    }

    /** Takes the content of a file, and deletes the file. */
    static ConvertedBytes take(Path written) throws IOException {
        try {
            long length = Files.size(written);
            return length > MAX_HEAP_BYTES
                    ? new ConvertedBytes(new byte[0], FileChannel.open(written), length)
                    : new ConvertedBytes(Files.readAllBytes(written), null, length);
        } finally {
            Files.deleteIfExists(written);
        }
    }

    static ConvertedBytes of(byte[] bytes) throws IOException {
        return bytes.length > MAX_HEAP_BYTES
                ? take(Files.write(Files.createTempFile(ConverterProcess.temporaryFolder(), "swarm-text-", ""), bytes))
                : new ConvertedBytes(bytes, null, bytes.length);
    }

    FileVersion whole() {
        return part(new Conversion.Span(0, length));
    }

    FileVersion part(Conversion.Span span) {
        return file != null
                ? FileVersion.of(file, span.offset(), span.length())
                : new FileVersion(FileVersion.Mode.PLAIN, span.length(),
                        () -> new ByteArrayInputStream(bytes, (int) span.offset(), (int) span.length()));
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
