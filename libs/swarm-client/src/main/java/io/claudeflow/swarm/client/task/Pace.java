package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.client.caller.Phrases;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Estimates how long the remaining items of a job take while its calls have to wait, as for a rate limit. It reads no clock. One thread at a time. */
public final class Pace {
    /** A limit lets the calls of a whole minute through at once, so the answers so far have used a minute more than has passed. */
    private static final Duration WINDOW = Duration.ofMinutes(1);

    private @Nullable Sample first;
    private @Nullable Sample latest;
    private long total;
    private boolean slowed;

    private record Sample(long done, long calls, long nanos) {}

    /**
     * @param calls the calls of models so far, which tell answered items from those that were reused or have failed
     * @param waits whether a step waits for a service
     */
    public void observe(long done, long all, long calls, boolean waits, long nanos) {
        total = all;
        slowed |= waits;
        if (latest == null || done != latest.done() || calls != latest.calls()) {
            latest = new Sample(done, calls, nanos);
        }
        if (first == null) {
            first = latest;
        }
    }

    /** Such as {@code about 11 minutes left}. It is empty until the job has had to wait, and some items have been answered. */
    public String left() {
        if (!slowed || first == null || latest == null || latest.done() >= total) {
            return "";
        }
        long answered = Math.min(latest.done() - first.done(), latest.calls() - first.calls());
        if (answered <= 0) {
            return "";
        }
        var spent = WINDOW.plusNanos(latest.nanos() - first.nanos());
        var rest = spent.multipliedBy(total - latest.done()).dividedBy(answered);
        long minutes = Math.max(1, rest.plusSeconds(30).toMinutes());
        return "about " + (minutes < 120
                ? Phrases.counted(minutes, "minute")
                : Phrases.counted(rest.plusMinutes(30).toHours(), "hour")) + " left";
    }

    /** The line, followed by the estimate if there is one. */
    public String addTo(String line) {
        return left().isEmpty() ? line : line + ", " + left();
    }
}
