package io.claudeflow.swarm.cli.console;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;

/** The body of a request for a thread that may block. The connection is read only as fast as this stream, so a large file needs no room in the heap. */
final class RequestBytes extends InputStream {
    private final Iterator<Buffer> chunks;
    private InputStream chunk = InputStream.nullInputStream();

    /** Call it on the request's event loop, before the handler of the request returns. */
    RequestBytes(HttpServerRequest request) {
        chunks = request.blockingStream().iterator();
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? chunk.read() : -1;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        return length == 0 ? 0 : hasMore() ? chunk.read(buffer, offset, length) : -1;
    }

    /** A connection that breaks off throws, so a part of a file is never taken for the whole. */
    private boolean hasMore() throws IOException {
        while (chunk.available() == 0 && chunks.hasNext()) {
            chunk = new ByteArrayInputStream(chunks.next().getBytes());
        }
        return chunk.available() > 0;
    }
}
