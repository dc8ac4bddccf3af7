package io.claudeflow.swarm.agent.adapter.memory;

import io.claudeflow.swarm.agent.executor.llm.SharedEntries;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Entries of the shared memory over its HTTP API. */
public record MemoryEntries(MemoryClient memory) implements SharedEntries {
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final Map<String, String> TEXT = Map.of(HttpReply.CONTENT_TYPE, "text/plain; charset=utf-8");

    @Override
    public Future<String> read(String key) {
        return send(HttpMethod.GET, key, Map.of(), "");
    }

    @Override
    public Future<Void> write(String key, String text) {
        return send(HttpMethod.PUT, key, TEXT, text).mapEmpty();
    }

    @Override
    public Future<Void> archive(String taskUid, String key, String type, String text) {
        return memory
                .whileBusy(() -> memory
                        .putTaskData(taskUid, path(key), type, text.getBytes(StandardCharsets.UTF_8), DEADLINE)
                        .compose(MemoryClient.Reply::content))
                .mapEmpty();
    }

    private static String path(String key) {
        return Stream.of(key.split("/", -1))
                .map(segment -> URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20"))
                .collect(Collectors.joining("/", "/v1/memory/", ""));
    }

    private Future<String> send(HttpMethod method, String key, Map<String, String> headers, String text) {
        return memory.send(method, path(key), headers, Buffer.buffer(text), DEADLINE)
                .compose(reply -> reply.succeeded()
                        ? Future.succeededFuture(reply.body().toString())
                        : Future.failedFuture(new SwarmException(ErrorCode.INVALID,
                                "the memory answered " + reply.status() + " " + reply.body())));
    }
}
