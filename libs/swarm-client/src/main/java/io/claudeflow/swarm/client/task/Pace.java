package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.mesh.agent.WaitMessage;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Estimates how long the remaining items of a job take while its steps have to wait, as for a rate limit or for the recognition of pictures. It reads no clock. One thread at a time. */
public final class Pace {
    /** A limit lets the calls of a whole minute through at once, so the answers so far have used a minute more than has passed. */
    private static final Duration WINDOW = Duration.ofMinutes(1);
    /** Fewer pictures say little, because several are read side by side. */
    private static final int FEW_PICTURES = 5;
    private static final Duration NEARLY_DONE = Duration.ofSeconds(30);

    private @Nullable Sample first;
    /** The sample at which a step first waited for the recognition of its pictures. */
    private @Nullable Sample recognizing;
    private @Nullable Sample latest;
    private long total;
    private boolean slowed;

    private record Sample(long done, long calls, long nanos) {}

    /**
     * @param calls the calls of models so far, which tell answered items from those that were reused or have failed
     * @param wait the message of a task in which a step waits for a service; otherwise empty
     */
    public void observe(long done, long all, long calls, String wait, long nanos) {
        total = all;
        slowed |= !wait.isEmpty() && !wait.contains(WaitMessage.of(WaitMessage.NEURAL_SERVICE, ""));
        if (latest == null || done != latest.done() || calls != latest.calls()) {
            latest = new Sample(done, calls, nanos);
        }
        if (first == null) {
            first = latest;
        }
        if (recognizing == null && wait.contains(WaitMessage.RECOGNIZES)) {
            recognizing = new Sample(done, calls, nanos);
        }
    }

    /** Such as {@code about 11 minutes left}. It is empty until the job has had to wait, and some items have been answered. */
    public String left() {
        if (latest == null || latest.done() >= total) {
            return "";
        }
        var forCalls = restOfCalls(latest);
        var forPictures = restOfPictures(latest);
        var rest = forCalls.compareTo(forPictures) > 0 ? forCalls : forPictures;
        if (rest.isZero()) {
            return "";
        }
        long minutes = Math.max(1, rest.plusSeconds(30).toMinutes());
        return "about " + (minutes < 120
                ? Phrases.counted(minutes, "minute")
                : Phrases.counted(rest.plusMinutes(30).toHours(), "hour")) + " left";
    }

    /** Zero if the time is not known. */
    private Duration restOfCalls(Sample now) {
        if (!slowed || first == null) {
            return Duration.ZERO;
        }
        long answered = Math.min(now.done() - first.done(), now.calls() - first.calls());
        return answered <= 0
                ? Duration.ZERO
                : WINDOW.plusNanos(now.nanos() - first.nanos()).multipliedBy(total - now.done()).dividedBy(answered);
    }

    /** Zero if the time is not known, or not worth a word. A reused answer needs its recognition too, so the calls do not count. */
    private Duration restOfPictures(Sample now) {
        if (recognizing == null || now.done() - recognizing.done() < FEW_PICTURES) {
            return Duration.ZERO;
        }
        var rest = Duration.ofNanos(now.nanos() - recognizing.nanos())
                .multipliedBy(total - now.done())
                .dividedBy(now.done() - recognizing.done());
        return rest.compareTo(NEARLY_DONE) < 0 ? Duration.ZERO : rest;
    }

    /** The line, followed by the estimate if there is one. */
    public String addTo(String line) {
        return left().isEmpty() ? line : line + ", " + left();
    }
}
