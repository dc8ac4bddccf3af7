package io.claudeflow.swarm.gateway.adapter.http;

import java.time.Duration;

/** When a provider has last answered, which tells a busy provider from one that is down. Times are monotonic nanoseconds. */
final class AnswerHistory {
    /** Requests that are sent within this time may reach the provider in any order. */
    private static final Duration ORDER_TOLERANCE = Duration.ofSeconds(10);

    private boolean any;
    private long lastAnswer;
    /** When the newest of the answered requests was sent. */
    private long newestSent;

    void answered(long sent, long now) {
        newestSent = any && newestSent - sent > 0 ? newestSent : sent;
        lastAnswer = now;
        any = true;
    }

    boolean hasAnsweredSince(long time) {
        return any && lastAnswer - time > 0;
    }

    /** Whether the provider is still working through the requests that were sent before that one. */
    boolean isQueued(long sent, long now) {
        return hasAnsweredSince(sent + (now - sent) / 2) && newestSent - sent < ORDER_TOLERANCE.toNanos();
    }
}
