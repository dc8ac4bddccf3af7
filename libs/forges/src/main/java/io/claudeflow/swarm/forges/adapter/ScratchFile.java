package io.claudeflow.swarm.forges.adapter;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A temporary file that is written at its end and read anywhere. It loses its name when it is opened, so a killed process leaves nothing behind. */
final class ScratchFile implements Closeable {
    private final FileChannel channel;

    ScratchFile(Path folder) throws IOException {
        channel = FileChannel.open(Files.createTempFile(Files.createDirectories(folder), "git", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    }

    long size() throws IOException {
        return channel.size();
    }

    /** It has no buffer, and must not be closed. */
    OutputStream output() {
        return Channels.newOutputStream(channel);
    }

    ByteBuffer map(Arena arena) throws IOException {
        return channel.map(FileChannel.MapMode.READ_ONLY, 0, size(), arena).asByteBuffer();
    }

    /** Closing the stream leaves the file open. */
    InputStream input(long offset) {
        return new BufferedInputStream(new InputStream() {
            private long position = offset;

            @Override
            public int read() throws IOException {
                var one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] target, int start, int length) throws IOException {
                int count = channel.read(ByteBuffer.wrap(target, start, length), position);
                position += Math.max(count, 0);
                return count;
            }
        });
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
