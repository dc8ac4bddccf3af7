package io.claudeflow.swarm.memory.adapter.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.memory.access.AccessRules;
import io.claudeflow.swarm.memory.entry.Changed;
import io.claudeflow.swarm.memory.entry.Changed.Kind;
import io.claudeflow.swarm.memory.entry.Filter;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.store.ChangeFeed;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Sends changes to one client as server-sent events, and reads from the feed only as fast as the client receives them. A client that has
 * missed changes, because it was disconnected or too slow for too long, gets the event {@code resync} and then all present entries.
 */
final class Watch {
    private static final int PAGE = 100;

    private final HttpServerResponse response;
    private final @Nullable String last;
    private final Caller caller;
    private final String namespace;
    private final Filter filter;
    private final StoreContext store;
    private final Memory memory;
    private final ChangeFeed feed;
    private final RequestMetrics meters;
    private final InstantSource clock;
    private final Promise<Void> over = Promise.promise();
    private final Runnable reader = this::tell;
    /** The number of the next change to send. */
    private long next;
    /** Whether the present entries are being sent. */
    private boolean resyncing;

    Watch(HttpServerRequest request, Caller caller, String namespace, StoreContext store, Memory memory,
            ChangeFeed feed,
            RequestMetrics meters,
            InstantSource clock) {
        this.response = request.response();
        this.last = request.getHeader("Last-Event-ID");
        this.caller = caller;
        this.namespace = namespace;
        this.filter = NamespaceRequests.filter(request);
        this.store = store;
        this.memory = memory;
        this.feed = feed;
        this.meters = meters;
        this.clock = clock;
    }

    /** Completes when the client has disconnected, or after {@link #end}. */
    Future<Void> start(Future<?> disconnected) {
        disconnected.onComplete(_ -> over.tryComplete());
        response.setChunked(true)
                .putHeader(EntryHeaders.CONTENT_TYPE, "text/event-stream")
                .putHeader("Cache-Control", "no-store")
                .drainHandler(_ -> store.run(this::tell));
        feed.join(reader);
        next = feed.end();
        if (last == null || last.isEmpty()) {
            beat();
        } else {
            feed.after(last).ifPresentOrElse(number -> next = number, this::resync);
            tell();
        }
        return store.resume(over.future()).onComplete(_ -> feed.leave(reader));
    }

    void end() {
        if (response.ended()) {
            return;
        }
        feed.leave(reader);
        response.end().onComplete(_ -> over.tryComplete());
    }

    /**
     * Sends the present position, from which the client can resume. While there are changes left to send, it sends an empty comment
     * instead.
     */
    void beat() {
        if (!resyncing && next == feed.end()) {
            write(Buffer.buffer("id: " + feed.position() + "\n\n"));
        } else {
            write(Buffer.buffer(":\n\n"));
        }
    }

    private void write(Buffer events) {
        if (!response.ended()) {
            response.write(events).onFailure(_ -> over.tryComplete());
        }
    }

    private void tell() {
        var events = Buffer.buffer();
        while (!resyncing && next < feed.end() && !response.writeQueueFull()
                && events.length() < ValueReader.MAX_BYTES) {
            var change = feed.at(next);
            if (change == null) {
                resync();
            } else {
                next++;
                tell(change, events);
            }
        }
        if (events.length() > 0) {
            write(events);
        }
    }

    private void tell(Changed change, Buffer events) {
        if (!change.id().namespace().equals(namespace)) {
            return;
        }
        var listed = new Listed(change.id(), change.entry().get());
        var entry = listed.stored().entry();
        if (!filter.matches(listed) || !AccessRules.mayRead(caller, entry)) {
            return;
        }
        if (change.position() != null) {
            events.appendString("id: " + change.position() + "\n");
        }
        tell(change.kind(), listed, events);
        if (change.kind() == Kind.WRITTEN) {
            meters.told(Duration.between(entry.updated(), clock.instant()));
        }
    }

    private static void tell(Kind kind, Listed entry, Buffer events) {
        try {
            events.appendString("event: " + kind.name().toLowerCase(Locale.ROOT) + "\ndata: ")
                    .appendBytes(Json.MAPPER.writeValueAsBytes(EntryJson.of(entry)))
                    .appendString("\n\n");
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("an entry is not JSON", e);
        }
    }

    private void resync() {
        resyncing = true;
        next = feed.end();
        var position = feed.position();
        write(Buffer.buffer("event: resync\ndata: {}\n\n"));
        present("").onSuccess(_ -> {
            resyncing = false;
            write(Buffer.buffer("id: " + position + "\n\n"));
            tell();
        }).onFailure(_ -> end());
    }

    /** Sends all entries after that key, one page at a time. */
    private Future<Void> present(String after) {
        return memory.list(caller, namespace, filter, after, PAGE).compose(page -> {
            var events = Buffer.buffer();
            page.entries().forEach(entry -> tell(Kind.WRITTEN, entry, events));
            return store.resume(response.write(events))
                    .compose(_ -> page.next() == null ? Future.succeededFuture() : present(page.next()));
        });
    }
}
