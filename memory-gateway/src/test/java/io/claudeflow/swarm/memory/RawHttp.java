package io.claudeflow.swarm.memory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Sends requests with paths that HTTP client libraries would reject. */
final class RawHttp {
    private RawHttp() {}

    /** Returns the complete answer. */
    static String get(InetSocketAddress address, String path, String token) throws IOException {
        try (var socket = new Socket(address.getAddress(), address.getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: memory\r\nConnection: close\r\nAuthorization: Bearer "
                            + token + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
