package io.claudeflow.swarm.hivemind.events;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The recent events of one replica. The thread that applies the Raft log appends them. Readers keep their own positions, so a slow reader
 * costs no memory and delays nobody. Any thread.
 */
public final class EventLog {
    /** An event is dropped when there are that many newer ones, or when it is that old. */
    public static final int MAX_EVENTS = 100_000;
    public static final Duration MAX_AGE = Duration.ofHours(1);

    private static final long UNKNOWN = Long.MAX_VALUE;
    /** About the heap of an event without its texts. */
    private static final int EVENT_BYTES = 128;

    private final @Nullable SwarmEvent[] ring = new SwarmEvent[MAX_EVENTS];
    /** The running numbers of the oldest event and of the next one. */
    private long first;
    private long end;
    private EventId floor = new EventId(0, 0);
    private long floorMillis;
    private long nextIndex;
    private final long maxBytes;
    private long bytes;
    private volatile Runnable listener = () -> {};

    /**
     * All that a log holds.
     *
     * @param floor       events up to this place are missing
     * @param floorMillis events up to this time may be missing
     * @param nextIndex   the entry that follows the last one that was appended
     */
    public record Content(EventId floor, long floorMillis, long nextIndex, List<SwarmEvent> events) {
        public Content {
            events = List.copyOf(events);
        }
    }

    /**
     * Consecutive events.
     *
     * @param next the place from which to continue
     * @param more whether further events follow already
     */
    public record Page(List<SwarmEvent> events, EventId next, boolean more) {}

    /**
     * The place before the events of a time span.
     *
     * @param complete false: the first of them were dropped
     */
    public record Start(EventId after, boolean complete) {}

    /** @param maxBytes the oldest events are dropped when all together take more heap than this */
    public EventLog(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Sets what is called after events were appended, on the appending thread. It has to be fast. */
    public void onAppend(Runnable called) {
        listener = called;
    }

    /** Appends the events of an entry. An entry that is applied again after a restart is ignored. */
    public void append(long index, long millis, List<SwarmEvent> events) {
        synchronized (this) {
            if (index < nextIndex) {
                return;
            }
            nextIndex = index + 1;
            floorMillis = floorMillis == UNKNOWN ? millis : floorMillis;
            while (first < end && at(first).millis() < millis - MAX_AGE.toMillis()) {
                dropOldest();
            }
            events.forEach(this::add);
        }
        if (!events.isEmpty()) {
            listener.run();
        }
    }

    /** Passes an entry that is not one of the ledger's. */
    public synchronized void pass(long index) {
        nextIndex = Math.max(nextIndex, index + 1);
    }

    private void add(SwarmEvent event) {
        bytes += bytes(event);
        while (end - first == MAX_EVENTS || first < end && bytes > maxBytes) {
            dropOldest();
        }
        ring[(int) (end++ % MAX_EVENTS)] = event;
    }

    private static long bytes(SwarmEvent event) {
        var text = switch (event.data()) {
            case EventData.OfTask task -> task.message();
            case EventData.OfStep step -> step.message();
            case EventData.OfDecision decision -> decision.question();
            case EventData.OfAgent _,EventData.OfTopology _ -> null;
        };
        return EVENT_BYTES + event.subject().length() + (text == null ? 0 : 2L * text.length());
    }

    private void dropOldest() {
        var oldest = at(first);
        bytes -= bytes(oldest);
        floor = oldest.id();
        floorMillis = oldest.millis();
        ring[(int) (first++ % MAX_EVENTS)] = null;
    }

    private SwarmEvent at(long number) {
        return Objects.requireNonNull(ring[(int) (number % MAX_EVENTS)]);
    }

    /** The ledger continues at that entry, after a snapshot. If this skips entries, all older events are dropped: there is never a gap. */
    public synchronized void continueAt(long index) {
        if (index > nextIndex) {
            restore(new Content(new EventId(index, 0), UNKNOWN, index, List.of()));
        }
    }

    /** The place after all events so far. */
    public synchronized EventId head() {
        return new EventId(nextIndex, 0);
    }

    public synchronized Start since(long millis) {
        long from = firstWith(event -> event.millis() >= millis);
        return new Start(from == first ? floor : at(from - 1).id(), floorMillis < millis);
    }

    /** The next events after that place; null: some of them were dropped. */
    public synchronized @Nullable Page after(EventId last, int most) {
        if (floor.isAfter(last)) {
            return null;
        }
        long from = firstWith(event -> event.id().isAfter(last));
        long to = Math.min(end, from + most);
        var events = LongStream.range(from, to).mapToObj(this::at).toList();
        return to < end
                ? new Page(events, events.getLast().id(), true)
                : new Page(events, last.isAfter(head()) ? last : head(), false);
    }

    /** A binary search, because the events are in the order of their ids and, but for the clocks of two leaders, of their times. */
    private long firstWith(Predicate<SwarmEvent> reached) {
        long low = first;
        long high = end;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (reached.test(at(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    public synchronized Content content() {
        return new Content(floor, floorMillis, nextIndex, LongStream.range(first, end).mapToObj(this::at).toList());
    }

    /** Replaces all that this log holds. */
    public synchronized void restore(Content content) {
        while (first < end) {
            dropOldest();
        }
        floor = content.floor();
        floorMillis = content.floorMillis();
        nextIndex = content.nextIndex();
        content.events().forEach(this::add);
    }
}
