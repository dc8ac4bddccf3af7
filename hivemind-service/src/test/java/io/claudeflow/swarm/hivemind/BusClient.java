package io.claudeflow.swarm.hivemind;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.util.Map;

/** A client of the TCP bridge, whose reads block. */
final class BusClient implements AutoCloseable {
    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;

    BusClient(String host) throws IOException {
        socket = new Socket(host, MeshPorts.TCP_BRIDGE);
        socket.setSoTimeout(60_000);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }

    /** Logs in, and waits until the replica knows the token's key. */
    BusClient as(String token) {
        await().until(() -> ask("swarm.login", Map.of(), Map.of("Authorization", "Bearer " + token)).has("body"));
        return this;
    }

    void write(String type, String address, Object body, Map<String, String> headers) throws IOException {
        write(Json.MAPPER.writeValueAsBytes(
                Map.of("type", type, "address", address, "replyAddress", "reply", "body", body, "headers", headers)));
    }

    void write(byte[] frame) throws IOException {
        announce(frame.length);
        out.write(frame);
        out.flush();
    }

    void announce(int length) throws IOException {
        out.writeInt(length);
        out.flush();
    }

    JsonNode ask(String address, Object body, Map<String, String> headers) throws IOException {
        write("send", address, body, headers);
        return read();
    }

    JsonNode ask(String address, Object body) throws IOException {
        return ask(address, body, Map.of());
    }

    /** Returns when the replica has the registration. */
    void register(String address) throws IOException {
        write("register", address, Map.of(), Map.of());
        assertTrue(ask("swarm.login", Map.of()).at("/body/account").isTextual());
    }

    /** The next frame; missing at the end of the connection. */
    JsonNode read() throws IOException {
        try {
            return Json.MAPPER.readTree(in.readNBytes(in.readInt()));
        } catch (EOFException | SocketException e) {
            return Json.MAPPER.missingNode();
        }
    }

    static void assertError(int status, String text, JsonNode frame) {
        assertEquals(status, frame.path("failureCode").asInt(), frame::toString);
        assertTrue(frame.path("message").asText().contains(text), frame::toString);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
