package io.claudeflow.swarm.memory.adapter.http;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Filter;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.memory.store.Memory.Operation;
import io.claudeflow.swarm.memory.store.Memory.Written;
import io.claudeflow.swarm.memory.store.SemanticSearch;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Handles requests for several entries of a namespace. */
final class NamespaceRequests {
    static final String METHODS = "GET";

    private static final int PAGE = 100;
    private static final int MATCHES = 10;
    private static final int MAX_PAGE_SIZE = 1_000;
    /** Limit for the entries that a batch returns, in bytes. */
    private static final long MAX_ANSWER_BYTES = 8L << 20;

    private final Memory memory;
    private final SemanticSearch search;
    private final ValueReader values;

    NamespaceRequests(Memory memory, SemanticSearch search, ValueReader values) {
        this.search = search;
        this.memory = memory;
        this.values = values;
    }

    /** @param cursor for the next page; null: there is none */
    private record Page(List<EntryJson> entries, @Nullable String cursor) {}

    private record Match(float score, @JsonUnwrapped EntryJson entry) {}

    Future<Void> list(HttpServerRequest request, Caller caller, String namespace) {
        var filter = filter(request);
        var near = request.getParam("near");
        if (near != null) {
            if (near.isBlank() || request.getParam("cursor") != null) {
                throw new SwarmException(ErrorCode.INVALID, "near: needs some words, and does not go with a cursor");
            }
            return search.find(memory, caller, namespace, filter, near, limit(request, MATCHES))
                    .compose(matches -> answer(request,
                            Map.of("entries",
                                    matches.stream()
                                            .map(match -> new Match(match.score(), EntryJson.of(match.entry())))
                                            .toList())));
        }
        return memory.list(caller, namespace, filter, after(request, filter), limit(request, PAGE))
                .compose(page -> answer(request, new Page(page.entries().stream().map(EntryJson::of).toList(),
                        page.next() == null ? null : cursor(page.next()))));
    }

    static Filter filter(HttpServerRequest request) {
        return new Filter(request.getParam("prefix", ""), Optional.ofNullable(request.getParam("tag")),
                Optional.ofNullable(request.getParam("type")), Optional.ofNullable(request.getParam("owner")));
    }

    private static int limit(HttpServerRequest request, int otherwise) {
        var said = request.getParam("limit", String.valueOf(otherwise));
        try {
            int limit = Integer.parseInt(said);
            if (limit >= 1 && limit <= MAX_PAGE_SIZE) {
                return limit;
            }
        } catch (NumberFormatException e) {
            // Refused below, like a number out of range.
        }
        throw new SwarmException(ErrorCode.INVALID,
                "limit: '" + said + "' is not allowed; it has to be 1 to " + MAX_PAGE_SIZE);
    }

    private static String cursor(String key) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(key.getBytes(StandardCharsets.UTF_8));
    }

    private static String after(HttpServerRequest request, Filter filter) {
        var cursor = request.getParam("cursor", "");
        try {
            var key = new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8);
            if (key.startsWith(filter.prefix()) || key.isEmpty()) {
                return key;
            }
        } catch (IllegalArgumentException e) {
            // Refused below, like a cursor of another list.
        }
        throw new SwarmException(ErrorCode.INVALID, "cursor: was not returned by a list request with this prefix");
    }

    Future<Void> batch(HttpServerRequest request, Caller caller, String namespace) {
        return values.read(request, body -> {
            var batch = Batch.read(body.getBytes());
            var operations = batch.operations(namespace);
            return read(caller, batch.reads(namespace))
                    .compose(read -> (operations.isEmpty()
                            ? Future.succeededFuture(List.<Written>of())
                            : memory.change(caller, operations))
                            .compose(
                                    written -> answer(request, new Batch.Answer(read, versions(operations, written)))));
        });
    }

    private Future<Map<String, EntryJson>> read(Caller caller, List<EntryId> ids) {
        return Future.all(ids.stream().map(id -> memory.find(caller, id)).toList()).map(all -> {
            var entries = new LinkedHashMap<String, EntryJson>();
            long size = 0;
            for (int at = 0; at < ids.size(); at++) {
                var id = ids.get(at);
                var found = all.<Optional<Stored>>resultAt(at);
                size += found.map(Stored::size).orElse(0L);
                found.ifPresent(stored -> entries.put(id.key(), EntryJson.withValue(id, stored)));
            }
            if (size > MAX_ANSWER_BYTES) {
                throw new SwarmException(ErrorCode.TOO_LARGE, "these entries have " + size
                        + " bytes together, allowed are " + MAX_ANSWER_BYTES + ": read fewer at once");
            }
            return entries;
        });
    }

    private static Map<String, String> versions(List<Operation> operations, List<Written> written) {
        var versions = new LinkedHashMap<String, String>();
        for (int at = 0; at < written.size(); at++) {
            versions.put(operations.get(at).id().key(), String.valueOf(written.get(at).stored().version()));
        }
        return versions;
    }

    private static Future<Void> answer(HttpServerRequest request, Object document) {
        try {
            return request.response()
                    .putHeader(EntryHeaders.CONTENT_TYPE, ContentType.JSON)
                    .end(Buffer.buffer(Json.MAPPER.writeValueAsBytes(document)));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("an answer is not JSON", e);
        }
    }
}
