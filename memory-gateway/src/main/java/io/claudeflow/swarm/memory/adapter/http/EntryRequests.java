package io.claudeflow.swarm.memory.adapter.http;

import io.claudeflow.swarm.memory.entry.Change.Edit;
import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.memory.store.Memory.Written;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Handles requests for one entry. */
final class EntryRequests {
    static final String METHODS = "DELETE, GET, HEAD, PATCH, POST, PUT";

    private static final CharSequence PRIVATE = HttpHeaders.createOptimized("private, no-cache");

    private final Memory memory;
    private final InstantSource clock;
    private final ValueReader values;
    private final StoreContext store;
    private final Supplier<Future<Predicate<EntryId>>> checks;

    EntryRequests(Memory memory, InstantSource clock, ValueReader values, StoreContext store,
            Supplier<Future<Predicate<EntryId>>> checks) {
        this.checks = checks;
        this.store = store;
        this.memory = memory;
        this.clock = clock;
        this.values = values;
    }

    /** An entry in the cache is served on the event loop of the request. */
    private Future<Stored> find(Caller caller, EntryId id, Condition condition) {
        if (!memory.isCached(id)) {
            return store.call(() -> memory.readUncached(caller, id, condition));
        }
        return checks.get().compose(unreported -> {
            var cached = memory.readCached(caller, id, condition, unreported);
            return cached == null ? store.call(() -> memory.readUncached(caller, id, condition)) : cached;
        });
    }

    /** Answers a GET or a HEAD, and completes with the entry. */
    Future<Stored> read(HttpServerRequest request, Caller caller, EntryId id, boolean wanted) {
        var condition = EntryHeaders.condition(request.headers());
        return find(caller, id, condition).compose(stored -> {
            var response = request.response().putHeader(HttpHeaders.CACHE_CONTROL, PRIVATE);
            if (condition.excludes(stored.version())) {
                response.headers().set(EntryHeaders.ETAG, EntryHeaders.etag(stored));
                return response.setStatusCode(304).end().map(stored);
            }
            EntryHeaders.write(stored, clock.instant(), response.headers());
            var value = stored.entry().value().bytes();
            return (wanted
                    ? response.end(Buffer.buffer(value))
                    : response.putHeader("Content-Length", String.valueOf(value.length)).end()).map(stored);
        });
    }

    /** @param edit makes an edit from the request body */
    Future<Void> write(HttpServerRequest request, Caller caller, EntryId id, Function<byte[], Edit> edit) {
        return write(request, caller, id, edit, written -> answer(request, written).end());
    }

    /** Adds to a number and returns the sum, because other clients may add to it too. */
    Future<Void> increment(HttpServerRequest request, Caller caller, EntryId id) {
        return write(request, caller, id, Edits::increment, written -> {
            var value = memory.result(caller, id, written);
            return answer(request, written).putHeader(EntryHeaders.CONTENT_TYPE, value.contentType())
                    .end(Buffer.buffer(value.bytes()));
        });
    }

    private Future<Void> write(HttpServerRequest request, Caller caller, EntryId id, Function<byte[], Edit> edit,
            Function<Written, Future<Void>> answer) {
        var headers = request.headers();
        return values
                .read(request, body -> memory.write(caller, id,
                        EntryHeaders.change(headers, ValueReader.bounded(edit.apply(body.getBytes()))),
                        EntryHeaders.condition(headers)).compose(answer));
    }

    static HttpServerResponse answer(HttpServerRequest request, Written written) {
        var response = request.response().setStatusCode(written.created() ? 201 : 200);
        EntryHeaders.writeVersion(written.stored(), response.headers());
        return response;
    }

    Future<Void> delete(HttpServerRequest request, Caller caller, EntryId id) {
        return memory.delete(caller, id, EntryHeaders.condition(request.headers()))
                .compose(_ -> request.response().setStatusCode(204).end());
    }
}
