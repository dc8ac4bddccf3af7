package io.claudeflow.swarm.client.http;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/** Body of an HTTP response: with a length, chunked, or up to the end of the connection. */
final class Body extends InputStream {
    private static final int HEXADECIMAL = 16;

    private final InputStream in;
    private final boolean chunked;
    /** Bytes left in the body, or in the current chunk. */
    private long left;

    Body(InputStream in, Map<String, String> headers) {
        this.in = in;
        this.chunked = "chunked".equalsIgnoreCase(headers.get("Transfer-Encoding"));
        var length = headers.get(Exchange.LENGTH);
        this.left = chunked ? 0 : length == null ? Long.MAX_VALUE : Long.parseLong(length);
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int from, int most) throws IOException {
        if (most == 0) {
            return 0;
        }
        if (chunked && left == 0) {
            left = Long.parseLong(Exchange.line(in).split(";", 2)[0].strip(), HEXADECIMAL);
            if (left == 0) {
                // So that further reads also return -1.
                left = -1;
                skipTrailers();
            }
        }
        if (left <= 0) {
            return -1;
        }
        int read = in.read(into, from, (int) Math.min(most, left));
        if (read < 0) {
            if (left == Long.MAX_VALUE) {
                return read;
            }
            throw new EOFException("the connection ended within the answer");
        }
        if (left != Long.MAX_VALUE) {
            left -= read;
        }
        if (chunked && left == 0) {
            Exchange.line(in);
        }
        return read;
    }

    /** Reads up to the end of the response, so that the connection can carry another one. */
    private void skipTrailers() throws IOException {
        var trailer = Exchange.line(in);
        while (!trailer.isEmpty()) {
            trailer = Exchange.line(in);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
