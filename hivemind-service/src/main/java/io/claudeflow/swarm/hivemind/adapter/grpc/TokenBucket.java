package io.claudeflow.swarm.hivemind.adapter.grpc;

/** Limits the rate of one peer as a token bucket: a second's worth may come at once, and anything beyond is owed. Not thread-safe. */
public final class TokenBucket {
    private final long perSecond;
    private long stock;
    private long time;

    /** @param now monotonic milliseconds */
    public TokenBucket(long perSecond, long now) {
        this.perSecond = perSecond;
        this.stock = perSecond;
        this.time = now;
    }

    /** Takes that amount, even if it is not available; returns the milliseconds until nothing is owed any more, 0: nothing is. */
    public long take(long amount, long now) {
        long passed = Math.clamp(now - time, 0, 1_000);
        stock = Math.min(perSecond, stock + perSecond * passed / 1_000) - amount;
        time = now;
        return stock >= 0 ? 0 : Math.ceilDiv(-stock * 1_000, perSecond);
    }
}
