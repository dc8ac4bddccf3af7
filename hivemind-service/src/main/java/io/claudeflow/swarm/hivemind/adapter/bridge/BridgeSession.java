package io.claudeflow.swarm.hivemind.adapter.bridge;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import io.claudeflow.swarm.hivemind.adapter.grpc.TokenBucket;
import io.claudeflow.swarm.hivemind.events.EventFilter;
import io.claudeflow.swarm.hivemind.events.EventId;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BearerToken;
import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Handles the frames of one bus client. No frame reaches the internal bus under the address that the client has named, so the services'
 * own addresses do not exist for it. Used on one Vert.x context.
 */
final class BridgeSession {
    static final String AUTHORIZATION = "Authorization";
    static final String LAST_EVENT = "Last-Event-ID";
    static final String LOGIN = "swarm.login";
    static final String HOW_TO_LOG_IN = "send the header 'Authorization: Bearer TOKEN', with what 'swarm token' prints";

    private static final int MAX_ADDRESS_LENGTH = 512;
    private static final Pattern HEADER_VALUE = Pattern.compile("[ -~]*");
    private static final Set<String> HEADERS = Set.of("authorization", "last-event-id", TraceContext.HEADER);

    private final Bridge.Parts parts;
    private final ClientSocket socket;
    private final Consumer<BridgeSession> onLogin;
    private final TokenBucket rate = new TokenBucket(BridgeLimits.FRAMES_PER_SECOND, now());
    /** What ends each subscription, by address. */
    private final Map<String, Runnable> subscriptions = new HashMap<>();
    private @Nullable Caller caller;
    private String token = "";
    private int requests;

    BridgeSession(Bridge.Parts parts, ClientSocket socket, Consumer<BridgeSession> onLogin) {
        this.parts = parts;
        this.socket = socket;
        this.onLogin = onLogin;
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    void received(Buffer bytes) {
        if (socket.closing()) {
            return;
        }
        if (rate.take(1 + bytes.length() / BridgeLimits.BYTES_PER_FRAME, now()) > 0) {
            close(ErrorCode.EXHAUSTED, "more than " + BridgeLimits.FRAMES_PER_SECOND + " frames or "
                    + BridgeLimits.FRAMES_PER_SECOND * BridgeLimits.BYTES_PER_FRAME + " bytes in a second");
            return;
        }
        String replyTo = null;
        try {
            var frame = parse(bytes);
            replyTo = address(frame, frame.hasNonNull("replyAddress") ? "replyAddress" : "address");
            if (bytes.length() > BridgeLimits.FRAME) {
                throw new SwarmException(ErrorCode.TOO_LARGE, tooLarge());
            }
            handle(frame, replyTo);
        } catch (RuntimeException e) {
            socket.fail(replyTo, e);
        }
    }

    static String tooLarge() {
        return "a frame may have " + BridgeLimits.FRAME + " bytes; use the HTTP API for larger requests";
    }

    private static JsonNode parse(Buffer bytes) {
        try {
            return Json.MAPPER.reader()
                    .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .readTree(bytes.getBytes());
        } catch (IOException e) {
            throw new UnreadableRequestException("frame", "is not JSON");
        }
    }

    private static @Nullable String address(JsonNode frame, String field) {
        var address = frame.path(field).textValue();
        if (address != null && address.length() > MAX_ADDRESS_LENGTH) {
            throw new UnreadableRequestException(field, "has more than " + MAX_ADDRESS_LENGTH + " characters");
        }
        return address;
    }

    private void handle(JsonNode frame, @Nullable String replyTo) {
        var type = frame.path("type").asText();
        if (type.equals("ping")) {
            socket.pong();
            return;
        }
        var headers = headers(frame);
        var who = authenticate(headers);
        var address = address(frame, "address");
        if (address == null || replyTo == null) {
            throw new UnreadableRequestException("address", "is missing");
        }
        var body = frame.path("body");
        switch (type) {
            case "register" -> register(address, who, Objects.requireNonNullElse(headers.get(LAST_EVENT), ""));
            case "unregister" -> Objects.requireNonNullElse(subscriptions.remove(address), (Runnable) () -> {}).run();
            case "publish" -> publish(address, who, body);
            case "send" -> send(address, who, headers, body, frame.hasNonNull("replyAddress") ? replyTo : null);
            default -> throw new UnreadableRequestException("type",
                    "has to be send, publish, register, unregister or ping");
        }
    }

    /** The headers that mean something here. They are passed on in HTTP requests. */
    private static MultiMap headers(JsonNode frame) {
        var headers = MultiMap.caseInsensitiveMultiMap();
        for (var header : frame.path("headers").properties()) {
            if (HEADERS.contains(header.getKey().toLowerCase(Locale.ROOT)) && !header.getValue().isNull()) {
                var value = header.getValue().asText().strip();
                if (!HEADER_VALUE.matcher(value).matches()) {
                    throw new UnreadableRequestException("headers." + header.getKey(), "has to be printable ASCII");
                }
                headers.set(header.getKey(), value);
            }
        }
        return headers;
    }

    /** A frame without a token uses the last one, because Python's client cannot send headers when it registers. */
    private Caller authenticate(MultiMap headers) {
        var shown = Objects.requireNonNullElse(BearerToken.of(headers), token);
        if (shown.isEmpty()) {
            throw new SwarmException(ErrorCode.UNAUTHENTICATED, HOW_TO_LOG_IN);
        }
        var who = parts.callers().of(shown);
        if (caller != null && !caller.account().equals(who.account())) {
            throw new SwarmException(ErrorCode.FORBIDDEN,
                    "this connection is " + caller.account() + "'s: open another one for another account");
        }
        caller = who;
        token = shown;
        onLogin.accept(this);
        return who;
    }

    private String authorization() {
        return "Bearer " + token;
    }

    private void register(String address, Caller who, String last) {
        if (subscriptions.containsKey(address)) {
            return;
        }
        if (subscriptions.size() >= BridgeLimits.SUBSCRIPTIONS) {
            throw new SwarmException(ErrorCode.EXHAUSTED,
                    "a connection may register for " + BridgeLimits.SUBSCRIPTIONS + " addresses");
        }
        var types = EventSubscription.ADDRESSES.get(address);
        if (types != null) {
            var subscription = parts.events()
                    .subscribe(new EventFilter(who, types, null), last.isEmpty() ? null : EventId.parse(last), null,
                            new EventSubscription(address, socket));
            subscriptions.put(address, subscription::cancel);
        } else if (address.startsWith(MemoryWatch.PREFIX)) {
            var watch = new MemoryWatch(parts.vertx(), parts.apis(), address, last, this::authorization, socket);
            subscriptions.put(address, watch::cancel);
            watch.start();
        } else if (address.startsWith(AppTopics.PREFIX)) {
            subscriptions.put(address, parts.topics().subscribe(address, socket));
        } else {
            throw unknown("register for", address);
        }
    }

    private void publish(String address, Caller who, JsonNode body) {
        if (!address.startsWith(AppTopics.PREFIX)) {
            throw unknown("publish to", address);
        }
        parts.topics().publish(address, who, body.isMissingNode() ? "null" : body.toString());
    }

    /** @param replyTo null: the client wants to hear only of a failure */
    private void send(String address, Caller who, MultiMap headers, JsonNode body, @Nullable String replyTo) {
        var reply = address.equals(LOGIN)
                ? Future.succeededFuture(Json.MAPPER.createObjectNode().put("account", who.account()).toString())
                : call(address, headers, body);
        reply.onComplete(json -> {
            if (replyTo != null) {
                socket.push(replyTo, Map.of(), json);
            }
        }, cause -> socket.fail(replyTo == null ? address : replyTo, cause));
    }

    private Future<String> call(String address, MultiMap headers, JsonNode body) {
        var request = Operation.request(address, body);
        if (request == null) {
            throw unknown("send to", address);
        }
        if (requests >= BridgeLimits.REQUESTS) {
            throw new SwarmException(ErrorCode.EXHAUSTED,
                    requests + " requests of this connection have no reply yet: wait for some of them");
        }
        var trace = headers.get(TraceContext.HEADER);
        var reply = parts.apis()
                .call(request, trace == null
                        ? Map.of(AUTHORIZATION, authorization())
                        : Map.of(AUTHORIZATION, authorization(), TraceContext.HEADER, trace));
        requests++;
        return reply.andThen(_ -> requests--);
    }

    private static SwarmException unknown(String verb, String address) {
        return new SwarmException(ErrorCode.NOT_FOUND,
                "a client cannot " + verb + " " + address + "; GET /v1/asyncapi.yaml says what each address takes");
    }

    void check() {
        try {
            if (caller != null) {
                var _ = parts.callers().of(token);
            }
        } catch (SwarmException e) {
            close(e.code(), String.valueOf(e.getMessage()));
        }
    }

    void close(ErrorCode code, String reason) {
        socket.close(code, reason);
        closed();
    }

    void closed() {
        socket.closed();
        subscriptions.values().forEach(Runnable::run);
        subscriptions.clear();
    }
}
