package io.claudeflow.swarm.hivemind.adapter.events;

import io.claudeflow.swarm.hivemind.events.EventFilter;
import io.claudeflow.swarm.hivemind.events.EventId;
import io.claudeflow.swarm.hivemind.events.EventLog;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The subscribers of one replica. Each has one batch of events on its way, and gets the next when its connection has taken that one. Used
 * on one Vert.x context.
 */
public final class EventFeed {
    public static final int MAX_SUBSCRIBERS = 2_000;

    /** Small enough that a round over all subscribers does not hold the event loop for long. */
    private static final int PAGE = 128;
    private static final String DROPPED = "events were missed, because this replica no longer has them";

    private final Context context;
    private final EventLog log;
    private final CloudEvents json;
    private final BooleanSupplier current;
    private final Set<Subscription> subscriptions = new CopyOnWriteArraySet<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** A subscriber's connection. */
    public interface Sink {
        /** Completes when the connection has taken the events. */
        Future<Void> send(List<CloudEvents.Text> events);

        /** Events were missed, so the subscriber has to read the present state again. */
        Future<Void> resync(String reason);

        /** The subscriber has all events so far. */
        default void caughtUp() {}

        /** The subscription has ended, because the connection has failed or this replica cannot continue it. */
        void ended();
    }

    /** @param current whether this replica follows a leader and has caught up with it */
    public EventFeed(Context context, EventLog log, CloudEvents json, BooleanSupplier current) {
        this.context = context;
        this.log = log;
        this.json = json;
        this.current = current;
        log.onAppend(this::wake);
    }

    /**
     * Adds a subscriber; its sink is first called after this method has returned. Throws Unavailable or Exhausted.
     *
     * @param last        the last event that it has; null: {@code sinceMillis} applies
     * @param sinceMillis null: it gets only new events
     */
    public Subscription subscribe(EventFilter filter, @Nullable EventId last, @Nullable Long sinceMillis, Sink sink) {
        if (!current.getAsBoolean()) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "this replica has not caught up with a leader: ask again");
        }
        if (subscriptions.size() >= MAX_SUBSCRIBERS) {
            throw new SwarmException(ErrorCode.EXHAUSTED,
                    "this replica has " + MAX_SUBSCRIBERS + " subscribers already: ask another one, or later");
        }
        var start = last == null && sinceMillis != null
                ? log.since(sinceMillis)
                : new EventLog.Start(last == null ? log.head() : last, true);
        var subscription = new Subscription(filter, start, sink);
        subscriptions.add(subscription);
        wake();
        return subscription;
    }

    /** Any thread. */
    public int subscribers() {
        return subscriptions.size();
    }

    /** Any thread. A replica without subscribers does not wake its event loop. */
    private void wake() {
        if (!subscriptions.isEmpty() && scheduled.compareAndSet(false, true)) {
            context.runOnContext(_ -> {
                scheduled.set(false);
                subscriptions.forEach(Subscription::proceed);
            });
        }
    }

    /** Ends the subscriptions that this replica cannot serve, so that their clients try another one. Call it every few seconds. */
    public void check() {
        boolean serves = current.getAsBoolean();
        for (var subscription : subscriptions) {
            if (serves) {
                subscription.check();
            } else {
                subscription.end();
            }
        }
    }

    public Future<Void> stop() {
        subscriptions.forEach(Subscription::end);
        return Future.succeededFuture();
    }

    /** One subscriber's place in the events. */
    public final class Subscription {
        private final EventFilter filter;
        private final Sink sink;
        private EventId position;
        /** Why events were missed, until the subscriber is told. */
        private @Nullable String missed;
        private boolean sending;
        private boolean wasAhead;

        private Subscription(EventFilter filter, EventLog.Start start, Sink sink) {
            this.filter = filter;
            this.sink = sink;
            position = start.after();
            missed = start.complete() ? null : DROPPED;
        }

        /** The place from which a new subscription would continue this one; null while something is being sent. */
        public @Nullable EventId position() {
            return sending || missed != null ? null : position;
        }

        public void cancel() {
            subscriptions.remove(this);
        }

        private void end() {
            if (subscriptions.remove(this)) {
                sink.ended();
            }
        }

        /** A follower may be behind the replica that the subscriber came from, but not from one check to the next. */
        private void check() {
            boolean ahead = position.isAfter(log.head());
            if (ahead && wasAhead) {
                skipToHead("this swarm has no event " + position);
            }
            wasAhead = ahead;
        }

        private void skipToHead(String reason) {
            position = log.head();
            missed = reason;
            wake();
        }

        private void proceed() {
            if (sending) {
                return;
            }
            var reason = missed;
            if (reason != null) {
                missed = null;
                await(sink.resync(reason));
                return;
            }
            var page = log.after(position, PAGE);
            if (page == null) {
                skipToHead(DROPPED);
                return;
            }
            position = page.next();
            var events = page.events().stream().filter(filter::matches).map(json::of).toList();
            if (!events.isEmpty()) {
                await(sink.send(events));
            } else if (page.more()) {
                wake();
            } else {
                sink.caughtUp();
            }
        }

        private void await(Future<Void> sent) {
            sending = true;
            sent.onComplete(_ -> {
                sending = false;
                wake();
            }, _ -> end());
        }
    }
}
