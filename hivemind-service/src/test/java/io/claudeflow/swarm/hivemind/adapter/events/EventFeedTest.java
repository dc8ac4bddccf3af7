package io.claudeflow.swarm.hivemind.adapter.events;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.hivemind.events.EventData;
import io.claudeflow.swarm.hivemind.events.EventFilter;
import io.claudeflow.swarm.hivemind.events.EventId;
import io.claudeflow.swarm.hivemind.events.EventLog;
import io.claudeflow.swarm.hivemind.events.EventType;
import io.claudeflow.swarm.hivemind.events.SwarmEvent;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class EventFeedTest {
    private final EventLog log = new EventLog(Long.MAX_VALUE);
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final Promise<Void> reads = Promise.promise();
    private volatile boolean current = true;
    private Context context;
    private EventFeed feed;

    @BeforeEach
    void start(Vertx vertx) {
        context = vertx.getOrCreateContext();
        feed = new EventFeed(context, log, new CloudEvents("demo", "uid"), () -> current);
    }

    private EventFeed.Subscription subscribe(EventId last) {
        return feed.subscribe(new EventFilter(new Caller.Person("me"), Set.of(EventType.values()), null), last, null,
                new EventFeed.Sink() {
                    @Override
                    public Future<Void> send(List<CloudEvents.Text> events) {
                        heard.add(events.getFirst().id().toString());
                        return reads.future();
                    }

                    @Override
                    public Future<Void> resync(String reason) {
                        heard.add(reason);
                        return Future.succeededFuture();
                    }

                    @Override
                    public void ended() {
                        heard.add("ended");
                    }
                });
    }

    private void append(long index, int count) {
        log.append(index, 1, IntStream.rangeClosed(1, count)
                .mapToObj(position -> new SwarmEvent(new EventId(index, position), 1, EventType.AGENT_LOST, "a",
                        SwarmEvent.EVERYBODY, new EventData.OfAgent("a", "coder")))
                .toList());
    }

    @Test
    void aSubscriberThatFallsOutOfTheLogIsToldAndContinues() {
        var _ = subscribe(log.head());
        append(1, 1);
        await().until(() -> heard.size() == 1);
        append(2, EventLog.MAX_EVENTS + 1);
        context.runOnContext(_ -> reads.complete());
        await().until(() -> heard.size() == 2);
        append(3, 1);
        await().until(() -> heard.size() == 3);
        assertEquals(List.of("1-1", "events were missed, because this replica no longer has them", "3-1"), heard);
    }

    @Test
    void anIdFromTheFutureAndALostLeaderAreReported() {
        var _ = subscribe(new EventId(99, 1));
        context.runOnContext(_ -> List.of(1, 2).forEach(_ -> feed.check()));
        await().until(() -> heard.equals(List.of("this swarm has no event 99-1")));
        current = false;
        context.runOnContext(_ -> feed.check());
        await().until(() -> heard.contains("ended"));
        assertEquals(ErrorCode.UNAVAILABLE, assertThrows(SwarmException.class, () -> subscribe(log.head())).code());
    }

    @Test
    void subscribersBeyondTheLimitAreRefused() {
        var all = IntStream.range(0, EventFeed.MAX_SUBSCRIBERS).mapToObj(_ -> subscribe(log.head())).toList();
        assertEquals(ErrorCode.EXHAUSTED, assertThrows(SwarmException.class, () -> subscribe(log.head())).code());
        all.getFirst().cancel();
        assertDoesNotThrow(() -> subscribe(log.head()));
    }
}
