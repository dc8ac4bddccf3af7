package io.claudeflow.swarm.cli.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Tells a call of a tool that the client has cancelled it, or has gone. The SDK passes neither that nor the ID of a request on to a tool, so this
 * class reads the messages too, and recognises a call by its tool and its arguments. Any thread.
 */
final class Cancellations {
    /** A request that the SDK refuses reaches no tool, so nothing else removes it. */
    private static final int MAX_REQUESTS = 1_000;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final SequencedMap<JsonNode, Request> byId = new LinkedHashMap<>();

    private record Request(String tool, JsonNode arguments, AtomicBoolean begun, CompletableFuture<Void> cancelled) {}

    /** Returns the same bytes. Its end cancels all calls, and what depends on a cancellation runs on the reading thread. */
    InputStream watch(InputStream messages) {
        var line = new ByteArrayOutputStream();
        return new InputStream() {
            @Override
            public int read() throws IOException {
                var one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = messages.read(bytes, offset, length);
                for (int at = offset; at < offset + count; at++) {
                    line.write(bytes[at]);
                    if (bytes[at] == '\n') {
                        take(line.toByteArray());
                        line.reset();
                    }
                }
                if (count < 0) {
                    cancelAll();
                }
                return count;
            }
        };
    }

    private void take(byte[] line) {
        try {
            var message = JSON.readTree(line);
            var parameters = message.path("params");
            var method = message.path("method").asText();
            if (method.equals("tools/call")) {
                add(message.path("id"), new Request(parameters.path("name").asText(), parameters.path("arguments"),
                        new AtomicBoolean(), new CompletableFuture<>()));
            } else if (method.equals("notifications/cancelled")) {
                cancel(parameters.path("requestId"));
            }
        } catch (IOException e) {
            // The server answers it with an error.
        }
    }

    private synchronized void add(JsonNode id, Request request) {
        byId.put(id, request);
        if (byId.size() > MAX_REQUESTS) {
            byId.pollFirstEntry();
        }
    }

    private synchronized void cancel(JsonNode id) {
        var request = byId.get(id);
        if (request != null) {
            request.cancelled().complete(null);
        }
    }

    private synchronized void cancelAll() {
        List.copyOf(byId.keySet()).forEach(this::cancel);
    }

    /** Runs a call, which gets a future that completes if it is cancelled. */
    <T> T run(String tool, ObjectNode arguments, Function<CompletableFuture<Void>, T> call) {
        var request = begin(tool, arguments);
        try {
            return call.apply(request.cancelled());
        } finally {
            end(request);
        }
    }

    private synchronized Request begin(String tool, ObjectNode arguments) {
        return byId.values()
                .stream()
                .filter(request -> request.tool().equals(tool)
                        && (request.arguments().equals(arguments)
                                || request.arguments().isEmpty() && arguments.isEmpty())
                        && request.begun().compareAndSet(false, true))
                .findFirst()
                .orElseGet(() -> new Request(tool, arguments, new AtomicBoolean(true), new CompletableFuture<>()));
    }

    private synchronized void end(Request request) {
        byId.values().remove(request);
    }
}
