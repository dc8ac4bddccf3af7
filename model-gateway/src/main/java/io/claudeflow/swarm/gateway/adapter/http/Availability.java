package io.claudeflow.swarm.gateway.adapter.http;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * What all calls together have learned about a provider: whether it is down, and why calls wait for it. Without that, each of a table's rows would wait
 * for a dead provider by itself. Times are monotonic nanoseconds. Used on one event loop.
 */
final class Availability {
    /** A provider is down when it has failed all calls for this long. */
    private static final Duration DOWN_AFTER = Duration.ofSeconds(30);
    /** One prompt can make a server fail again and again, so errors have to affect this many steps before they are blamed on the provider. */
    private static final int LEAST_STEPS = 5;
    /** After each failure of a provider that is down, calls fail for this long without a request, because a connection can take seconds to time out. */
    private static final Duration PROBE_DISTANCE = Duration.ofSeconds(3);
    /** A failure says nothing about the provider's state after this time. */
    private static final Duration FAILURE_LIFETIME = Duration.ofMinutes(1);
    /** Providers ask for pauses of up to two minutes, and the calls then start one by one. */
    private static final Duration RATE_LIMIT_LIFETIME = Duration.ofMinutes(3);

    /** The steps whose calls have failed since the provider's last answer, up to {@link #LEAST_STEPS}. */
    private final Set<String> failedSteps = new HashSet<>();
    private boolean unreachable;
    private long firstFailure;
    private long lastFailure;
    private String lastProblem = "";
    private boolean limited;
    private long lastLimited;

    /** Records a response that is no failure of the server, which may be the refusal of a request. */
    void responded() {
        failedSteps.clear();
        unreachable = false;
    }

    /** Records that the provider is working on a long request. If it refuses others meanwhile, it is only busy. */
    void working(long now) {
        firstFailure = now;
    }

    void limited(long now) {
        limited = true;
        lastLimited = now;
    }

    /** @param connected false if no connection was opened, so that the prompt cannot be the cause */
    void failed(String step, boolean connected, String problem, long now) {
        if (!isFailing(now)) {
            responded();
            firstFailure = now;
        }
        if (failedSteps.size() < LEAST_STEPS) {
            failedSteps.add(step);
        }
        unreachable |= !connected;
        lastFailure = now;
        lastProblem = problem;
    }

    private boolean isFailing(long now) {
        return !failedSteps.isEmpty() && now - lastFailure < FAILURE_LIFETIME.toNanos();
    }

    /** Whether the provider has failed all recent calls, whatever their prompts. */
    boolean failsAllCalls(long now) {
        return isFailing(now) && (unreachable || failedSteps.size() >= LEAST_STEPS);
    }

    /** The provider's last problem if it is down, and has only just been tried. */
    Optional<String> outage(long now) {
        return failsAllCalls(now) && lastFailure - firstFailure >= DOWN_AFTER.toNanos()
                && now - lastFailure < PROBE_DISTANCE.toNanos() ? Optional.of(lastProblem) : Optional.empty();
    }

    /** What the provider does that makes calls wait, as the end of a sentence. */
    Optional<String> delay(long now) {
        if (isFailing(now)) {
            return Optional.of(unreachable ? "cannot be reached" : "is overloaded or answers with errors");
        }
        return limited && now - lastLimited < RATE_LIMIT_LIFETIME.toNanos()
                ? Optional.of("limits the rate of calls")
                : Optional.empty();
    }
}
