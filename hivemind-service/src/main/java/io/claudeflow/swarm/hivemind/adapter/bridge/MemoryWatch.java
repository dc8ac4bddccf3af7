package io.claudeflow.swarm.hivemind.adapter.bridge;

import com.fasterxml.jackson.databind.util.RawValue;
import io.claudeflow.swarm.kit.bus.Json;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.parsetools.RecordParser;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes the changes of a namespace of the memory to a bus client, as fast as it reads. Resumes when the gateway was lost. */
final class MemoryWatch {
    static final String PREFIX = "swarm.memory.";

    private static final long RETRY_MILLIS = 1_000;

    private final Vertx vertx;
    private final ApiCalls apis;
    private final String address;
    private final Supplier<String> authorization;
    private final ClientSocket socket;
    private String last;
    private @Nullable HttpClientResponse response;
    private boolean failing;
    private boolean cancelled;

    /**
     * @param last          the id of the last change that the client has; empty: it gets only new ones
     * @param authorization returns the client's latest token as a header
     */
    MemoryWatch(Vertx vertx, ApiCalls apis, String address, String last, Supplier<String> authorization,
            ClientSocket socket) {
        this.vertx = vertx;
        this.apis = apis;
        this.address = address;
        this.last = last;
        this.authorization = authorization;
        this.socket = socket;
    }

    void start() {
        if (cancelled) {
            return;
        }
        var path = "/v1/memory/" + Operation.encoded(address.substring(PREFIX.length())) + "?watch";
        apis.open(new ApiCalls.Request(ApiCalls.Service.MEMORY, HttpMethod.GET, path, ""),
                Map.of(BridgeSession.AUTHORIZATION, authorization.get(), BridgeSession.LAST_EVENT, last))
                .onComplete(this::read, this::failed);
    }

    private void read(HttpClientResponse opened) {
        response = opened;
        failing = false;
        var events = RecordParser.newDelimited("\n\n", opened);
        events.exceptionHandler(_ -> {}).handler(event -> {
            events.pause();
            pass(event.toString()).onComplete(_ -> events.resume());
        });
        opened.end().onComplete(_ -> vertx.setTimer(RETRY_MILLIS, _ -> start()));
        if (cancelled) {
            cancel();
        }
    }

    private Future<Void> pass(String event) {
        var fields = new HashMap<String, String>();
        event.lines()
                .map(line -> line.split(": ", 2))
                .filter(field -> field.length == 2)
                .forEach(field -> fields.put(field[0], field[1]));
        last = fields.getOrDefault("id", last);
        var entry = fields.get("data");
        if (entry == null || cancelled) {
            return Future.succeededFuture();
        }
        var body = Json.MAPPER.createObjectNode()
                .put("type", "swarm.memory." + fields.get("event"))
                .putRawValue("entry", new RawValue(entry));
        return socket.send(address, Map.of("id", last), body.toString());
    }

    /** The client is told once of each outage. A namespace that is not allowed is not tried again. */
    private void failed(Throwable cause) {
        if (!failing && !cancelled) {
            socket.fail(address, cause);
        }
        failing = true;
        if (!(cause instanceof ApiCalls.RefusedException refused && refused.problem().status() == 400)) {
            vertx.setTimer(RETRY_MILLIS, _ -> start());
        }
    }

    void cancel() {
        cancelled = true;
        if (response != null) {
            var _ = response.request().reset();
        }
    }
}
