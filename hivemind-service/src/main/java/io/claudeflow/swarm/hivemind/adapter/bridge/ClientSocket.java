package io.claudeflow.swarm.hivemind.adapter.bridge;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.ProblemMapper;
import io.vertx.core.Future;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the frames of the bridge protocol to one client. Used on one Vert.x context. */
final class ClientSocket {
    private static final ProblemMapper PROBLEMS = new ProblemMapper("the hive-mind", Map.of());

    private final Transport transport;
    private long unread;
    private boolean closing;

    /** The connection of a client. */
    interface Transport {
        /** The type of a frame with a message, which differs between WebSockets and TCP. */
        String messageType();

        /** As in Vert.x' own bridges: the clients for TCP wait for a pong, and the one for JavaScript warns of it. */
        boolean answersPings();

        /** Completes when the connection has taken the frame. */
        Future<Void> write(String frame);

        void close();
    }

    ClientSocket(Transport transport) {
        this.transport = transport;
    }

    /** Sends a reply or a message of a topic. A client that does not read them is disconnected. */
    void push(String address, Map<String, String> headers, String json) {
        push(message(address, headers, json));
    }

    /** Sends a message whose sender waits for the result before it sends more. */
    Future<Void> send(String address, Map<String, String> headers, String json) {
        return write(message(address, headers, json).toString());
    }

    private ObjectNode message(String address, Map<String, String> headers, String json) {
        var frame = frame(transport.messageType()).put("address", address).putRawValue("body", new RawValue(json));
        var named = frame.putObject("headers");
        headers.forEach(named::put);
        return frame;
    }

    void pong() {
        if (transport.answersPings()) {
            push(frame("pong"));
        }
    }

    /** @param address null: the failure concerns the connection */
    void fail(@Nullable String address, Throwable cause) {
        push(error(address, cause));
    }

    /** The code and the text are those of the HTTP APIs. */
    private static ObjectNode error(@Nullable String address, Throwable cause) {
        var problem = cause instanceof ApiCalls.RefusedException refused ? refused.problem() : PROBLEMS.of(cause);
        var frame = frame("err").put("failureCode", problem.status())
                .put("failureType", "RECIPIENT_FAILURE")
                .put("message", problem.code() + ": " + problem.detail());
        return address == null ? frame : frame.put("address", address);
    }

    private static ObjectNode frame(String type) {
        return Json.MAPPER.createObjectNode().put("type", type);
    }

    private void push(ObjectNode frame) {
        if (unread > BridgeLimits.UNREAD) {
            close(ErrorCode.EXHAUSTED, "the client reads its messages too slowly");
            return;
        }
        var text = frame.toString();
        unread += text.length();
        write(text).onComplete(_ -> unread -= text.length());
    }

    private Future<Void> write(String frame) {
        return closing ? Future.failedFuture("the connection is closed") : transport.write(frame);
    }

    /** Tells the client the reason, and closes the connection. */
    void close(ErrorCode code, String reason) {
        if (!closing) {
            var _ = write(error(null, new SwarmException(code, reason)).toString());
            closing = true;
            transport.close();
        }
    }

    void closed() {
        closing = true;
    }

    boolean closing() {
        return closing;
    }
}
