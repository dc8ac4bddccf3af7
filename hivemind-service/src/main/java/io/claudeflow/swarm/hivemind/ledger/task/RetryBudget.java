package io.claudeflow.swarm.hivemind.ledger.task;

import io.claudeflow.swarm.mesh.hivemind.Retries;

/**
 * Decides how long a failed step waits before its retry, and limits the swarm's rate of retries, so that retries do not become most of its work when
 * everything fails at once. The budget is a token bucket: it gains ten retries a second and one for every five submissions, and holds at most a
 * hundred. A retry beyond the budget waits its longest backoff instead of the usual one. The budget never makes a task fail.
 *
 * @param stock the balance, in thousandths of a retry
 * @param time  the time of the last refill, in logged milliseconds
 */
public record RetryBudget(long stock, long time) {
    private static final long ONE_RETRY = 1_000;
    private static final long MAX_BALANCE = 100 * ONE_RETRY;
    private static final long REFILL_PER_SUBMISSION = ONE_RETRY / 5;
    /** The refill rate, in thousandths of a retry per logged millisecond. */
    private static final long REFILL_PER_MILLI = 10;

    public static final RetryBudget FULL = new RetryBudget(MAX_BALANCE, 0);

    public RetryBudget at(long now) {
        long elapsed = Math.min(MAX_BALANCE, Math.max(0, now - time));
        return new RetryBudget(Math.min(MAX_BALANCE, stock + elapsed * REFILL_PER_MILLI), Math.max(time, now));
    }

    public RetryBudget submitted() {
        return new RetryBudget(Math.min(MAX_BALANCE, stock + REFILL_PER_SUBMISSION), time);
    }

    /**
     * The wait before a retry.
     *
     * @param left the budget that is left after this retry
     */
    public record Backoff(long millis, RetryBudget left) {}

    /**
     * Doubles the first backoff with each failure, up to the longest one, and adds a jitter of up to 20 % in either direction. A retry that
     * waits the longest backoff anyway takes nothing from the budget.
     *
     * @param failures the number of earlier failures that count towards the step's limit
     * @param seed     the seed of the jitter, which is the same on every replica
     */
    public Backoff backoff(Retries retries, int failures, long seed, long now) {
        long first = Math.max(1, retries.backoff().toMillis());
        long longest = Math.max(first, retries.maxBackoff().toMillis());
        int doublings = Math.min(failures, 30);
        if (first > longest >> doublings) {
            return new Backoff(jittered(longest, seed), this);
        }
        var filled = at(now);
        return filled.stock < ONE_RETRY
                ? new Backoff(jittered(longest, seed), filled)
                : new Backoff(jittered(first << doublings, seed),
                        new RetryBudget(filled.stock - ONE_RETRY, filled.time));
    }

    private static long jittered(long millis, long seed) {
        return Math.max(1, millis * 8 / 10 + Math.floorMod(mix(seed), Math.max(1, millis * 4 / 10)));
    }

    /** Steele, Lea, Flood: Fast Splittable Pseudorandom Number Generators (2014), the mixing function. */
    private static long mix(long value) {
        long z = value + 0x9e3779b97f4a7c15L;
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }
}
