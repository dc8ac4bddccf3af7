package io.claudeflow.swarm.client.caller;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Shows how many bytes of a transfer are done. Any thread. */
public final class Progress {
    /** How often it is printed if it cannot be redrawn. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration REDRAW_INTERVAL = Duration.ofMillis(100);

    private final Listener listener;
    private final String verb;
    private final long total;
    private long done;
    private long reported = System.nanoTime();

    public Progress(Listener listener, String verb, long total) {
        this.listener = listener;
        this.verb = verb;
        this.total = total;
    }

    public static String size(long bytes) {
        return bytes < 1 << 20
                ? Math.ceilDiv(bytes, 1 << 10) + " KiB"
                : String.format(Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20));
    }

    /** Counts these bytes, and returns them. */
    public byte[] add(byte[] part) {
        add(part.length);
        return part;
    }

    /** A line that is redrawn goes away at the end. */
    public synchronized void add(long bytes) {
        done += bytes;
        if (listener.showsProgress() && done >= total) {
            listener.clear();
        } else if (System.nanoTime() - reported > (listener.showsProgress() ? REDRAW_INTERVAL : INTERVAL).toNanos()) {
            reported = System.nanoTime();
            var line = verb + " " + size(done) + " of " + size(total);
            if (listener.showsProgress()) {
                listener.show(List.of(line));
            } else {
                listener.say(line);
            }
        }
    }
}
