package io.claudeflow.swarm.kit.capacity;

/** How many bytes of a volume, a heap or a share of one are in use, and at how many new work is refused. */
public record ByteUsage(long used, long limit) {
    /** The share of the limit at which users are warned. */
    public static final int WARNING_PERCENT = 80;

    /** Rounded down; it may exceed 100. */
    public long percent() {
        return limit <= 0 ? 100 : used * 100 / limit;
    }

    public boolean nearlyFull() {
        return percent() >= WARNING_PERCENT;
    }

    public boolean full() {
        return used >= limit;
    }

    /** For messages: {@code 85 % of its limit of 204 MiB}. */
    public String describe() {
        return percent() + " % of its limit of " + (limit >> 20) + " MiB";
    }
}
