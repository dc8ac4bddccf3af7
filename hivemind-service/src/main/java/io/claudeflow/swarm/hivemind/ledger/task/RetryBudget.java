package io.claudeflow.swarm.hivemind.ledger.task;

import io.claudeflow.swarm.mesh.hivemind.Retries;

/**
 * Decides how long a failed step waits before its retry, and limits the swarm's rate of retries, so that they do not become most of its work
 * when everything fails at once: ten a second and one for every five submissions, at most a hundred saved up. A retry beyond the budget
 * waits its longest backoff instead of the usual one. The budget never makes a task fail.
 *
 * @param stock thousandths of a retry
 * @param time  logged milliseconds up to which the stock was filled
 */
public record RetryBudget(long stock, long time) {
    private static final long ONE = 1_000;
    private static final long MAX_BALANCE = 100 * ONE;
    private static final long PER_SUBMISSION = ONE / 5;
    /** Thousandths per logged millisecond. */
    private static final long PER_MILLI = 10;

    public static final RetryBudget FULL = new RetryBudget(MAX_BALANCE, 0);

    public RetryBudget at(long now) {
        long passed = Math.min(MAX_BALANCE, Math.max(0, now - time));
        return new RetryBudget(Math.min(MAX_BALANCE, stock + passed * PER_MILLI), Math.max(time, now));
    }

    public RetryBudget submitted() {
        return new RetryBudget(Math.min(MAX_BALANCE, stock + PER_SUBMISSION), time);
    }

    /**
     * The wait before a retry.
     *
     * @param left the budget after it
     */
    public record Backoff(long millis, RetryBudget left) {}

    /**
     * Doubles the first backoff with each failure, up to the longest one, and adds a jitter of up to 20 % in either direction. A retry that
     * waits the longest backoff anyway takes nothing from the budget.
     *
     * @param failures earlier ones that count towards the step's limit
     * @param seed     of the jitter; the same on every replica
     */
    public Backoff backoff(Retries retries, int failures, long seed, long now) {
        long first = Math.max(1, retries.backoff().toMillis());
        long longest = Math.max(first, retries.maxBackoff().toMillis());
        int doublings = Math.min(failures, 30);
        if (first > longest >> doublings) {
            return new Backoff(jittered(longest, seed), this);
        }
        var filled = at(now);
        return filled.stock < ONE
                ? new Backoff(jittered(longest, seed), filled)
                : new Backoff(jittered(first << doublings, seed), new RetryBudget(filled.stock - ONE, filled.time));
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
