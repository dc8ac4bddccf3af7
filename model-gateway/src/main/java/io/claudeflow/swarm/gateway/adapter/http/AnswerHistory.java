package io.claudeflow.swarm.gateway.adapter.http;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** When a provider has last answered, which tells a busy provider from one that is down, and when its rate limit ends. Times are monotonic nanoseconds. */
final class AnswerHistory {
    /** Requests that are sent within this time may reach the provider in any order. */
    private static final Duration ORDER_TOLERANCE = Duration.ofSeconds(10);
    /** Most rate limits count the requests of the last minute. */
    private static final Duration RATE_WINDOW = Duration.ofMinutes(1);
    /** A request reaches the provider up to this long after it is sent. */
    private static final Duration MAX_ARRIVAL_DELAY = Duration.ofSeconds(2);
    private static final Duration PRECISION = Duration.ofMillis(250);

    /** When the answered requests of the last minute were sent, with at most one entry for each {@link #PRECISION}. */
    private final Deque<Long> sentTimes = new ArrayDeque<>();
    private boolean any;
    private long lastAnswer;
    /** When the newest of the answered requests was sent. */
    private long newestSent;

    void answered(long sent, long now) {
        newestSent = any && newestSent - sent > 0 ? newestSent : sent;
        lastAnswer = now;
        any = true;
        forgetOldRequests(now);
        if (sentTimes.isEmpty() || sent - sentTimes.getLast() >= PRECISION.toNanos()) {
            sentTimes.add(sent);
        }
    }

    private void forgetOldRequests(long now) {
        while (!sentTimes.isEmpty() && now - sentTimes.getFirst() > RATE_WINDOW.plus(MAX_ARRIVAL_DELAY).toNanos()) {
            sentTimes.removeFirst();
        }
    }

    /** Shortens a guessed pause after a refusal for a rate limit, so that it ends when the oldest answered request stops counting. */
    Duration shorten(Duration pause, long now) {
        forgetOldRequests(now);
        return sentTimes.isEmpty()
                ? pause
                : Duration.ofNanos(Math.min(pause.toNanos(),
                        PRECISION.toNanos() + Math.max(0, sentTimes.getFirst() + RATE_WINDOW.toNanos() - now)));
    }

    boolean hasAnsweredSince(long time) {
        return any && lastAnswer - time > 0;
    }

    /** Whether the provider is still working through the requests that were sent before that one. */
    boolean isQueued(long sent, long now) {
        return hasAnsweredSince(sent + (now - sent) / 2) && newestSent - sent < ORDER_TOLERANCE.toNanos();
    }
}
