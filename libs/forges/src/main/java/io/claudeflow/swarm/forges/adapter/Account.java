package io.claudeflow.swarm.forges.adapter;

import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.kit.capacity.LruCache;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What is known about one token on one server: its rate limit, its user, and which other users are programs. Any thread. */
final class Account {
    private static final Duration MAX_WRITE_DELAY = Duration.ofSeconds(30);
    private static final int MAX_KNOWN_USERS = 1_000;

    private final String id = UUID.randomUUID().toString();
    private final Duration writeInterval;
    private final LruCache<Long, Boolean> bots = new LruCache<>(MAX_KNOWN_USERS);
    private long pausedUntil = System.nanoTime();
    private long nextWrite = System.nanoTime();
    private volatile @Nullable String user;

    Account(Duration writeInterval) {
        this.writeInterval = writeInterval;
    }

    /** Stands for the token in the keys of a cache. */
    String id() {
        return id;
    }

    String user(Supplier<String> lookup) {
        var known = user;
        if (known == null) {
            known = lookup.get();
            user = known;
        }
        return known;
    }

    /** Whether the user with that id is a program, which never changes. */
    boolean isBot(long id, Supplier<Boolean> lookup) {
        return bots.get(id, lookup);
    }

    synchronized void pause(Duration delay) {
        if (delay.compareTo(remainingPause()) > 0) {
            pausedUntil = System.nanoTime() + delay.toNanos();
        }
    }

    /** Not positive if requests may be sent. */
    synchronized Duration remainingPause() {
        return Duration.ofNanos(pausedUntil - System.nanoTime());
    }

    /** Blocks until the next request that changes something may be sent. Throws if too many are waiting. */
    void awaitWrite() {
        try {
            TimeUnit.NANOSECONDS.sleep(reserveWrite());
        } catch (InterruptedException e) {
            throw HttpTransport.interrupted();
        }
    }

    private synchronized long reserveWrite() {
        long now = System.nanoTime();
        long delay = Math.max(0, nextWrite - now);
        if (delay > MAX_WRITE_DELAY.toNanos()) {
            throw ForgeException.unavailable("other requests with this token are waiting for the server's rate limit",
                    Duration.ofNanos(delay));
        }
        nextWrite = now + delay + writeInterval.toNanos();
        return delay;
    }
}
