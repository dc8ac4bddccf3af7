package io.claudeflow.swarm.hivemind.adapter.http;

import io.claudeflow.swarm.hivemind.adapter.events.CloudEvents;
import io.claudeflow.swarm.hivemind.adapter.events.EventFeed;
import io.claudeflow.swarm.hivemind.events.EventFilter;
import io.claudeflow.swarm.hivemind.events.EventId;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BearerToken;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.QueryParameters;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Handles {@code GET /v1/events} as server-sent events. Every replica answers from its own log. */
public final class EventStreams implements Handler<RoutingContext> {
    /** Shorter than the time after which proxies close a silent connection. */
    private static final long HEARTBEAT_MILLIS = 15_000;

    private final Vertx vertx;
    private final EventFeed feed;
    private final CallerAuthenticator callers;

    public EventStreams(Vertx vertx, EventFeed feed, CallerAuthenticator callers) {
        this.vertx = vertx;
        this.feed = feed;
        this.callers = callers;
    }

    @Override
    public void handle(RoutingContext routing) {
        var token = BearerToken.require(routing.request().headers());
        var caller = callers.of(token);
        var query = Queries.events(QueryParameters.of(routing));
        var last = Objects.requireNonNullElse(routing.request().getHeader("Last-Event-ID"), "");
        var since = query.since();
        var stream = new EventStream(routing.response(), query.follow());
        var subscription = feed.subscribe(new EventFilter(caller, query.types(), query.subject()),
                last.isEmpty() ? null : EventId.parse(last),
                since == null ? null : Long.valueOf(System.currentTimeMillis() - since.toMillis()), stream);
        routing.response()
                .setChunked(true)
                .putHeader(HttpReply.CONTENT_TYPE, "text/event-stream")
                .putHeader("Cache-Control", "no-store")
                .putHeader("X-Accel-Buffering", "no");
        stream.begin(subscription);
        long timer = vertx.setPeriodic(HEARTBEAT_MILLIS, _ -> heartbeat(stream, subscription, token));
        routing.addEndHandler(_ -> {
            vertx.cancelTimer(timer);
            subscription.cancel();
        });
    }

    /** The stream ends when its token has expired, or its agent is gone. */
    private void heartbeat(EventStream stream, EventFeed.Subscription subscription, String token) {
        try {
            var _ = callers.of(token);
            stream.tell(subscription.position());
        } catch (SwarmException e) {
            subscription.cancel();
            stream.ended();
        }
    }

    private record EventStream(HttpServerResponse response, boolean follow) implements EventFeed.Sink {
        /** The first line also sends the headers. */
        void begin(EventFeed.Subscription subscription) {
            var _ = write(":\n\n");
            tell(subscription.position());
        }

        /** An id without data moves the client's Last-Event-ID, also past events that its filter leaves out. */
        void tell(@Nullable EventId position) {
            if (position != null && open() && !response.writeQueueFull()) {
                var _ = write("id: " + position + "\n\n");
            }
        }

        @Override
        public Future<Void> send(List<CloudEvents.Text> events) {
            var text = new StringBuilder();
            events.forEach(event -> text.append("id: ")
                    .append(event.id())
                    .append("\ndata: ")
                    .append(event.json())
                    .append("\n\n"));
            return write(text.toString());
        }

        @Override
        public Future<Void> resync(String reason) {
            return write("event: resync\ndata: " + CloudEvents.resync(reason) + "\n\n");
        }

        @Override
        public void caughtUp() {
            if (!follow) {
                ended();
            }
        }

        @Override
        public void ended() {
            if (open()) {
                var _ = response.end();
            }
        }

        private Future<Void> write(String text) {
            return open() ? response.write(text) : Future.failedFuture("the stream has ended");
        }

        private boolean open() {
            return !response.ended() && !response.closed();
        }
    }
}
