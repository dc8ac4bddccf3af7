package io.claudeflow.swarm.client.kube;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;

/**
 * One connection to a port of a pod: a WebSocket (RFC 6455) with the protocol {@code v4.channel.k8s.io}. Each message begins with the
 * number of its channel, and the server begins each channel with the port's number. One thread sends, and one receives.
 */
final class PortStream implements Closeable {
    private static final int CONTINUATION = 0;
    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    /** The bit marks the last frame of a message in a frame's first byte, and a masked frame in the second. */
    private static final int HIGH_BIT = 0x80;
    private static final int LENGTH_16 = 126;
    private static final int LENGTH_64 = 127;
    private static final int DATA_CHANNEL = 0;
    private static final int MAX_SENT_BYTES = 32 << 10;
    private static final int MAX_RECEIVED_BYTES = 16 << 20;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final HttpsTransport.Upgraded socket;

    PortStream(HttpsTransport transport, String path) throws IOException {
        socket = transport.upgrade(path, Map.of("Connection", "Upgrade", "Upgrade", "websocket",
                "Sec-WebSocket-Version", "13", "Sec-WebSocket-Protocol", "v4.channel.k8s.io",
                "Sec-WebSocket-Key", Base64.getEncoder().encodeToString(random(16))));
    }

    /** Sends all that the stream has to the pod, and then asks the server to close the connection. */
    void send(InputStream from) throws IOException {
        var message = new byte[MAX_SENT_BYTES];
        message[0] = DATA_CHANNEL;
        for (int read; (read = from.read(message, 1, message.length - 1)) >= 0;) {
            writeFrame(BINARY, message, read + 1);
        }
        writeFrame(CLOSE, message, 0);
    }

    /** Passes on all that the pod sends. Throws an IOException with what the server reports on the channel for errors. */
    void receive(OutputStream to) throws IOException {
        var in = new DataInputStream(socket.in());
        int[] portBytes = {Short.BYTES, Short.BYTES};
        int channel = -1;
        for (int first = in.read(); first >= 0 && (first & 0xf) != CLOSE; first = in.read()) {
            int opcode = first & 0xf;
            var payload = readPayload(in);
            if (opcode == PING) {
                writeFrame(PONG, payload, payload.length);
            } else if (opcode != PONG) {
                int start = 0;
                channel = opcode == CONTINUATION ? channel : -1;
                if (payload.length == 0) {
                    continue;
                }
                if (channel < 0) {
                    channel = payload[start++] == DATA_CHANNEL ? DATA_CHANNEL : 1;
                }
                int skipped = Math.min(portBytes[channel], payload.length - start);
                portBytes[channel] -= skipped;
                start += skipped;
                if (channel == DATA_CHANNEL) {
                    to.write(payload, start, payload.length - start);
                } else if (start < payload.length) {
                    throw new IOException(new String(payload, start, payload.length - start, StandardCharsets.UTF_8));
                }
            }
        }
    }

    private static byte[] readPayload(DataInputStream in) throws IOException {
        int marker = in.readUnsignedByte();
        long length = switch (marker) {
            case LENGTH_16 -> in.readUnsignedShort();
            case LENGTH_64 -> in.readLong();
            default -> marker;
        };
        if (marker >= HIGH_BIT || length < 0 || length > MAX_RECEIVED_BYTES) {
            throw new IOException("the API server sent a WebSocket frame that is masked or too long");
        }
        var payload = new byte[(int) length];
        in.readFully(payload);
        return payload;
    }

    private synchronized void writeFrame(int opcode, byte[] payload, int length) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var frame = new DataOutputStream(bytes);
        frame.write(HIGH_BIT | opcode);
        frame.write(HIGH_BIT | Math.min(length, LENGTH_16));
        if (length >= LENGTH_16) {
            frame.writeShort(length);
        }
        var mask = random(Integer.BYTES);
        var masked = new byte[length];
        for (int i = 0; i < length; i++) {
            masked[i] = (byte) (payload[i] ^ mask[i % Integer.BYTES]);
        }
        frame.write(mask);
        frame.write(masked);
        bytes.writeTo(socket.out());
    }

    private static byte[] random(int length) {
        var bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    @Override
    public void close() throws IOException {
        socket.connection().close();
    }
}
