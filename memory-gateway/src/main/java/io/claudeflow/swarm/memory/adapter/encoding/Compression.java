package io.claudeflow.swarm.memory.adapter.encoding;

import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import java.util.Optional;

/** Compresses with Zstandard (RFC 8878) at its fastest level: a MiB of JSON takes 2 ms, and less than 1 ms to decompress. One thread. */
final class Compression implements AutoCloseable {
    /** The maximum size of a value, in bytes. Data that claims to be larger was not written by a gateway. */
    private static final int MAX_VALUE_BYTES = 8 << 20;
    private static final int LEVEL = 1;
    /** The maximum ratio at which compression is worth the cost of decompressing on every read. */
    private static final double WORTH = 0.9;

    private final ZstdCompressCtx compressor = new ZstdCompressCtx().setLevel(LEVEL);
    private final ZstdDecompressCtx decompressor = new ZstdDecompressCtx();

    /** Empty when compression is not worth it. */
    Optional<byte[]> compress(byte[] bytes) {
        var compressed = compressor.compress(bytes);
        return compressed.length <= WORTH * bytes.length ? Optional.of(compressed) : Optional.empty();
    }

    /** @param length the expected size; never decompresses to more than that */
    byte[] decompress(byte[] compressed, int length) throws UnreadableException {
        if (length < 0 || length > MAX_VALUE_BYTES) {
            throw new UnreadableException(
                    "it says that it has " + length + " bytes, and " + MAX_VALUE_BYTES + " are the most");
        }
        try {
            var bytes = new byte[length];
            if (decompressor.decompress(bytes, compressed) != length) {
                throw new UnreadableException("it is shorter than it says");
            }
            return bytes;
        } catch (ZstdException e) {
            throw new UnreadableException("it cannot be decompressed", e);
        }
    }

    @Override
    public void close() {
        compressor.close();
        decompressor.close();
    }
}
