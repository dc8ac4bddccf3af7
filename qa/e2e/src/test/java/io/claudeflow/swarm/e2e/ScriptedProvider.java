package io.claudeflow.swarm.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.claudeflow.swarm.kit.names.ServerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A provider with all three APIs, with and without streaming. It keeps no state about a conversation: by default, the lines of the prompt
 * that begin with {@code CALL tool arguments} or {@code SAY text} are its replies, one for each turn. In them, {@code LAST} is the last
 * output of a tool. A reply {@code FAIL status code} is an error, and {@code CUT text} is cut off.
 */
final class ScriptedProvider implements AutoCloseable {
    static final String KEY = "sk-provider-3f9a71c2";
    static final int INPUT = 100;
    static final int OUTPUT = 10;
    static final Function<Turn, String> ACCEPTING = turn -> turn.asksAboutRemovals()
            ? reviewOfRemovals(false)
            : review(false, "The patch does what was asked.");
    private static final ObjectMapper JSON = new ObjectMapper();

    final List<Turn> served = new CopyOnWriteArrayList<>();
    final AtomicInteger refused = new AtomicInteger();
    /** An assertion that has failed in {@link #model}. The gateway repeats such a call, so the test would not notice. */
    final AtomicReference<@Nullable AssertionError> failure = new AtomicReference<>();
    /** The longest time that a refused request would have had to wait to be within {@link #perMinute}. */
    final AtomicLong mostMillisTooEarly = new AtomicLong();
    volatile Function<Turn, String> model = ScriptedProvider::followPrompt;
    /** Replies to the review of a patch instead of {@link #model}. */
    volatile Function<Turn, String> reviewer = ACCEPTING;
    /** The JSON of the usage in an answer of Chat Completions; null: {@link #INPUT} and {@link #OUTPUT}. */
    volatile @Nullable Function<Turn, String> chatUsage;
    volatile int perMinute = Integer.MAX_VALUE;
    /** The only key that it accepts, and the only model that it lists. */
    volatile String validKey = KEY;
    volatile List<String> listedModels = List.of("scripted");
    /** The keys of all requests, also of those that it has refused. */
    final Set<String> keys = ConcurrentHashMap.newKeySet();

    private final HttpServer server;
    private final Deque<Long> lastMinute = new ArrayDeque<>();

    /** @param outputs of all tools so far */
    record Turn(JsonNode request, String prompt, List<String> outputs) {
        boolean isReview() {
            return prompt.startsWith("Review the patch below.");
        }

        /** Whether this review has to say if the request asks for what the patch removes. */
        boolean asksAboutRemovals() {
            return isReview() && prompt.contains("Set requested to true");
        }
    }

    ScriptedProvider() throws IOException {
        this(InetAddress.getLoopbackAddress());
    }

    ScriptedProvider(InetAddress address) throws IOException {
        server = HttpServer.create(new InetSocketAddress(address, 0), 1_000);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/v1/", exchange -> {
            try (exchange) {
                serve(exchange);
            } catch (AssertionError e) {
                failure.set(e);
                throw e;
            }
        });
        server.start();
    }

    String endpoint() {
        return "http://"
                + ServerAddress.at(server.getAddress().getAddress().getHostAddress(), server.getAddress().getPort())
                + "/v1";
    }

    /** The setting {@code llm} for this provider, whose key is in the Secret llm-key. */
    String llm() {
        return "{endpoint: '" + endpoint() + "', model: scripted, secretRef: {name: llm-key}}";
    }

    static String followPrompt(Turn turn) {
        var lines = turn.prompt().lines().filter(line -> line.matches("(CALL|SAY) .*")).toList();
        var line = lines.get(Math.min(turn.outputs().size(), lines.size() - 1));
        return turn.outputs().isEmpty() ? line : line.replace("LAST", turn.outputs().getLast());
    }

    /** The reply of a reviewer who thinks that the patch needs a test. */
    static String review(boolean objects, String reason) {
        return "SAY " + JSON.valueToTree(Map.of("reason", reason, "objects", objects, "needsTest", true));
    }

    /** The reply of a reviewer without an objection, who has been asked whether the request needs what the patch removes. */
    static String reviewOfRemovals(boolean requested) {
        return "SAY " + JSON.valueToTree(
                Map.of("reason", "I have read the removal.", "objects", false, "needsTest", true, "requested",
                        requested));
    }

    static String call(String tool, Map<String, ?> arguments) {
        return "CALL " + tool + " " + JSON.valueToTree(arguments);
    }

    /** The reply that calls the tool shell. */
    static String shell(String command) {
        return call("shell", Map.of("command", command));
    }

    private synchronized boolean overLimit() {
        long now = System.nanoTime();
        while (!lastMinute.isEmpty() && now - lastMinute.getFirst() > Duration.ofMinutes(1).toNanos()) {
            lastMinute.removeFirst();
        }
        if (lastMinute.size() < perMinute) {
            lastMinute.add(now);
            return false;
        }
        var early = Duration.ofMinutes(1).minusNanos(lastMinute.isEmpty() ? 0 : now - lastMinute.getFirst());
        mostMillisTooEarly.accumulateAndGet(early.toMillis(), Math::max);
        return true;
    }

    private void serve(HttpExchange exchange) throws IOException {
        var request = JSON.readTree(exchange.getRequestBody());
        var api = exchange.getRequestURI().getPath();
        var key = exchange.getRequestHeaders().getFirst(api.endsWith("/messages") ? "x-api-key" : "Authorization");
        var violation = RequestRules.violation(api, exchange.getRequestHeaders(), request);
        Optional.ofNullable(key).ifPresent(sent -> keys.add(sent.replace("Bearer ", "")));
        if (!String.valueOf(key).endsWith(validKey) || request.has("echo_key")) {
            send(exchange, 401, "application/json", "{\"error\":{\"message\":\"Incorrect API key: " + key + "\"}}");
        } else if (api.startsWith("/v1/models")) {
            send(exchange, api.endsWith("/models") ? 200 : 404, "application/json",
                    JSON.writeValueAsString(
                            Map.of("data", listedModels.stream().map(id -> Map.of("id", id)).toList())));
        } else if (violation.isPresent()) {
            fail(exchange, 400, violation.get());
        } else if (overLimit()) {
            refused.incrementAndGet();
            exchange.getResponseHeaders().set("retry-after", "2");
            send(exchange, 429, "application/json", "{\"error\":{\"message\":\"Rate limit reached\"}}");
        } else {
            var turn = turn(request);
            served.add(turn);
            var line = (turn.isReview() ? reviewer : model).apply(turn);
            var reply = ProviderReply.of(line, turn.outputs().size());
            if (line.startsWith("FAIL ")) {
                fail(exchange, Integer.parseInt(line.substring(5, 8)), line.substring(9));
            } else if (request.path("stream").asBoolean()) {
                send(exchange, 200, "text/event-stream",
                        withUsage(reply.events(api, request.at("/stream_options/include_usage").asBoolean()), turn));
            } else {
                send(exchange, 200, "application/json", withUsage(reply.whole(api), turn));
            }
        }
    }

    private String withUsage(String answer, Turn turn) {
        var usage = chatUsage;
        return usage == null ? answer : answer.replaceFirst("\\{\"prompt_tokens\"[^}]*}", usage.apply(turn));
    }

    private static Turn turn(JsonNode request) {
        var messages = request.has("input") ? request.path("input") : request.path("messages");
        var prompt = messages.isTextual()
                ? messages
                : messages.valueStream()
                        .filter(message -> message.path("role").asText().equals("user"))
                        .findFirst()
                        .orElseThrow()
                        .path("content");
        var outputs = messages.valueStream()
                .flatMap(message -> Stream.concat(Stream.of(message), message.path("content").valueStream()))
                .filter(part -> part.path("role").asText().equals("tool")
                        || part.path("type").asText().matches("function_call_output|tool_result"))
                .map(part -> part.path(part.has("output") ? "output" : "content").asText())
                .toList();
        return new Turn(request,
                prompt.isTextual() ? prompt.asText() : String.join("\n", prompt.findValuesAsText("text")), outputs);
    }

    private static void fail(HttpExchange exchange, int status, String message) throws IOException {
        send(exchange, status, "application/json",
                JSON.writeValueAsString(Map.of("error", Map.of("message", message))));
    }

    private static void send(HttpExchange exchange, int status, String type, String body) throws IOException {
        var bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, type.endsWith("json") ? bytes.length : 0);
        exchange.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
