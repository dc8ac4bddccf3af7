package io.claudeflow.swarm.jobs.original;

import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;

/** Reads an upload at any position, and fetches only the parts that are read. One thread. */
final class UploadChannel implements SeekableByteChannel {
    private final String path;
    private final long size;
    private final StoredArchive.Parts parts;
    private long position;
    private long number = -1;
    private byte[] part = {};
    private boolean open = true;

    /** @param path the URL path of the upload */
    UploadChannel(String path, long size, StoredArchive.Parts parts) {
        this.path = path;
        this.size = size;
        this.parts = parts;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        if (position >= size) {
            return -1;
        }
        long wanted = position / StoredArchive.PART_BYTES;
        if (wanted != number) {
            part = parts.get(path + "/" + wanted);
            number = wanted;
        }
        int offset = (int) (position % StoredArchive.PART_BYTES);
        if (offset >= part.length) {
            throw new IOException("part " + number + " of the upload is too short");
        }
        int count = Math.min(target.remaining(), part.length - offset);
        target.put(part, offset, count);
        position += count;
        return count;
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public SeekableByteChannel position(long wanted) {
        position = wanted;
        return this;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public int write(ByteBuffer source) {
        throw new NonWritableChannelException();
    }

    @Override
    public SeekableByteChannel truncate(long length) {
        throw new NonWritableChannelException();
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void close() {
        open = false;
    }
}
