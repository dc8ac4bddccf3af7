package io.claudeflow.swarm.agent.adapter.memory;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.agent.knowledge.FindingStore;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The findings behind the memory gateway's {@code /v1/knowledge}.
 *
 * @param memory null: the swarm has none
 */
public record MemoryFindings(@Nullable MemoryClient memory) implements FindingStore {
    private static final String PATH = "/v1/knowledge";
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    /** The first search may wait for the embedding model, and then embed every finding. */
    private static final Duration SEARCH = Duration.ofMinutes(1);
    private static final Map<Integer, ErrorCode> CODES = Map.of(400, ErrorCode.INVALID, 422, ErrorCode.INVALID, 403,
            ErrorCode.FORBIDDEN, 404, ErrorCode.NOT_FOUND, 507, ErrorCode.EXHAUSTED);

    @Override
    public Future<String> add(Draft draft) {
        return post(PATH, draft).map(finding -> finding.path("id").asText());
    }

    @Override
    public Future<Recalled> find(Map<String, String> query) {
        var text = query.entrySet()
                .stream()
                .map(parameter -> parameter.getKey() + "=" + encoded(parameter.getValue()))
                .collect(Collectors.joining("&"));
        return send(HttpMethod.GET, PATH + "?" + text, Buffer.buffer(), SEARCH)
                .map(found -> Json.MAPPER.convertValue(found, Recalled.class));
    }

    @Override
    public Future<String> review(String id, String verb, String reason) {
        return post(PATH + "/" + encoded(id) + "/" + verb, reason.isEmpty() ? Map.of() : Map.of("reason", reason))
                .map(finding -> finding.path("status").asText());
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private Future<JsonNode> post(String path, Object body) {
        return send(HttpMethod.POST, path, Buffer.buffer(Json.MAPPER.valueToTree(body).toString()), DEADLINE);
    }

    private Future<JsonNode> send(HttpMethod method, String path, Buffer body, Duration deadline) {
        if (memory == null) {
            return Future.failedFuture(new SwarmException(ErrorCode.INVALID,
                    "this swarm keeps no findings; give it spec.hiveMind.enabled: true, or spec.memory"));
        }
        return memory.send(method, path, Map.of(), body, deadline)
                .recover(cause -> Future.failedFuture(
                        new SwarmException(ErrorCode.UNAVAILABLE, "the shared memory: " + cause.getMessage(), cause)))
                .map(MemoryFindings::read);
    }

    private static JsonNode read(MemoryClient.Reply reply) {
        JsonNode json;
        try {
            json = Json.MAPPER.readTree(reply.body().getBytes());
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "the shared memory answered " + reply.status() + " without JSON", e);
        }
        if (!reply.succeeded()) {
            throw new SwarmException(CODES.getOrDefault(reply.status(), ErrorCode.UNAVAILABLE),
                    json.path("detail").asText());
        }
        return json;
    }
}
