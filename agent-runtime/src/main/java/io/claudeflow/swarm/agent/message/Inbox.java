package io.claudeflow.swarm.agent.message;

import io.claudeflow.swarm.kit.capacity.LruCache;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Messages in order of arrival. Each is delivered once, to the first script that asks for its topic. A message that no script reads expires
 * after {@value #KEPT_MILLIS} ms, so that it does not block the inbox for others.
 */
public final class Inbox {
    /** Limits for the number of messages, and for the characters of all of them together. */
    static final int MAX_MESSAGES = 1_000;
    static final int MAX_CHARS = 4 << 20;
    static final long KEPT_MILLIS = 600_000;
    /** The number of message ids that are kept to recognise duplicates. */
    private static final int REMEMBERED = 4_096;

    private final LongSupplier millis;
    private final Set<Arrived> inbox = new LinkedHashSet<>();
    private final List<Reader> readers = new ArrayList<>();
    private final LruCache<String, Boolean> known = new LruCache<>(REMEMBERED);
    private int chars;

    private record Arrived(IncomingMessage incoming, long at) {}

    /**
     * A script that waits for a message.
     *
     * @param waits whether the script still waits
     * @param takes receives one message of the topic, once
     */
    public record Reader(String topic, BooleanSupplier waits, Consumer<IncomingMessage> takes) {}

    /** @param millis a monotonic clock */
    public Inbox(LongSupplier millis) {
        this.millis = millis;
    }

    /** Stores a message, or passes it to a waiting reader at once; false when the inbox is full. A duplicate is accepted and ignored. */
    public boolean put(IncomingMessage incoming) {
        if (known.find(incoming.id()).isPresent()) {
            return true;
        }
        readers.removeIf(reader -> !reader.waits.getAsBoolean());
        for (var reader : readers) {
            if (reader.topic.equals(incoming.topic())) {
                known.put(incoming.id(), true);
                readers.remove(reader);
                reader.takes.accept(incoming);
                return true;
            }
        }
        expire();
        if (inbox.size() >= MAX_MESSAGES || chars + incoming.text().length() > MAX_CHARS) {
            return false;
        }
        known.put(incoming.id(), true);
        inbox.add(new Arrived(incoming, millis.getAsLong()));
        chars += incoming.text().length();
        return true;
    }

    private void expire() {
        long oldest = millis.getAsLong() - KEPT_MILLIS;
        for (var all = inbox.iterator(); all.hasNext();) {
            var first = all.next();
            if (first.at() > oldest) {
                return;
            }
            remove(all, first);
        }
    }

    private void remove(Iterator<Arrived> at, Arrived incoming) {
        at.remove();
        chars -= incoming.incoming().text().length();
    }

    /** Passes the first message of the reader's topic to it, now or when one arrives, if the reader still waits then. */
    public void read(Reader reader) {
        expire();
        for (var all = inbox.iterator(); all.hasNext();) {
            var next = all.next();
            if (next.incoming().topic().equals(reader.topic)) {
                remove(all, next);
                reader.takes.accept(next.incoming());
                return;
            }
        }
        readers.add(reader);
    }

    /** Removes a reader that has stopped waiting. */
    public void leave(Reader reader) {
        readers.remove(reader);
    }
}
