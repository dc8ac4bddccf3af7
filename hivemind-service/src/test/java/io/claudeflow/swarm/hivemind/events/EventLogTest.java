package io.claudeflow.swarm.hivemind.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventLogTest {
    private final EventLog log = new EventLog(Long.MAX_VALUE);

    private void append(long index, long millis, int count) {
        log.append(index, millis, IntStream.rangeClosed(1, count)
                .mapToObj(position -> new SwarmEvent(new EventId(index, position), millis, EventType.TASK_STARTED, "t",
                        SwarmEvent.PEOPLE, new EventData.OfTask("t", null, null, null, null)))
                .toList());
    }

    private List<EventId> after(EventId last) {
        var ids = new ArrayList<EventId>();
        var page = new EventLog.Page(List.of(), last, true);
        while (page.more()) {
            page = Objects.requireNonNull(log.after(page.next(), 128));
            page.events().forEach(event -> ids.add(event.id()));
        }
        assertEquals(log.head(), page.next());
        return ids;
    }

    @Test
    void itKeepsTheNewestEventsUpToItsLimit() {
        IntStream.rangeClosed(1, 1_500).forEach(index -> append(index, index, 100));

        assertNull(log.after(new EventId(500, 99), 1));
        var kept = after(new EventId(500, 100));
        assertEquals(EventLog.MAX_EVENTS, kept.size());
        assertEquals(List.of(new EventId(501, 1), new EventId(1_500, 100)), List.of(kept.getFirst(), kept.getLast()));
        assertEquals(new EventLog.Start(new EventId(500, 100), false), log.since(400));
        assertEquals(new EventLog.Start(new EventId(599, 100), true), log.since(600));
    }

    @Test
    void itDropsEventsAfterAnHour() {
        append(1, 1, 1);
        append(2, 2, 1);
        append(3, 2 + EventLog.MAX_AGE.toMillis(), 1);

        assertNull(log.after(new EventId(1, 0), 1));
        assertEquals(List.of(new EventId(2, 1), new EventId(3, 1)), after(new EventId(1, 1)));
    }

    @Test
    void replayedEntriesAreIgnoredAndASnapshotLeavesNoGap() {
        append(1, 1, 1);
        append(2, 2, 1);
        log.pass(3);
        log.continueAt(4);
        append(2, 2, 1);
        assertEquals(2, after(new EventId(0, 0)).size());

        log.continueAt(9);
        append(9, 50, 1);
        assertNull(log.after(new EventId(2, 1), 1));
        assertEquals(List.of(new EventId(9, 1)), after(new EventId(9, 0)));
        assertFalse(log.since(40).complete());
    }
}
