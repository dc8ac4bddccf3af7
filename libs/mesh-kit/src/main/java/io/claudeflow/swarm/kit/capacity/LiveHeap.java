package io.claudeflow.swarm.kit.capacity;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Measures the long-lived objects of this JVM, for heaps whose content cannot be counted. The limit is 80 % of the old generation.
 *
 * <p>The JVM's own figure includes garbage. It is reported as it is while it is below the warning level. A higher one is reported only after
 * a full collection has confirmed it, so garbage never causes a warning, and deleted objects end one. Any thread.
 */
public final class LiveHeap {
    private static final int LIMIT_PERCENT = 80;
    /** A collection is repeated once the old generation has grown by this share of the limit. */
    private static final int GROWTH_PERCENT = 10;
    /** Without such growth it is repeated after so many times its own duration: rarely, unless work is refused until it finds room. */
    private static final int PAUSES_BETWEEN_COLLECTIONS = 300;
    private static final int PAUSES_WHEN_FULL = 30;
    private static final LiveHeap PROCESS = new LiveHeap();

    private final AtomicBoolean collecting = new AtomicBoolean();
    private volatile Collected last = new Collected(0, System.nanoTime());

    /** @param validUntil in the time of {@link System#nanoTime} */
    private record Collected(long bytes, long validUntil) {}

    /** Loaded on first use, because the management classes would slow down every start. */
    private static final class OldGeneration {
        // The old generation is the last pool of the heap that supports a usage threshold.
        private static final MemoryPoolMXBean POOL = ManagementFactory.getMemoryPoolMXBeans()
                .stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                .reduce((_, later) -> later)
                .orElseThrow();

        static ByteUsage usage() {
            MemoryUsage usage = POOL.getUsage();
            return new ByteUsage(usage.getUsed(),
                    limit(usage.getMax() < 0 ? Runtime.getRuntime().maxMemory() : usage.getMax()));
        }
    }

    private LiveHeap() {}

    /** Returns at once; a collection that is needed runs in the background. */
    public static ByteUsage usage() {
        return PROCESS.read();
    }

    /** What a user does to give a local swarm twice the heap, as part of a sentence. */
    public static String howToEnlargeLocally() {
        return "run swarm up with SWARM_JAVA_OPTS=-Xmx" + Math.ceilDiv(2 * Runtime.getRuntime().maxMemory(), 1L << 30)
                + "g";
    }

    private static long limit(long size) {
        return size / 100 * LIMIT_PERCENT;
    }

    private ByteUsage read() {
        var runtime = Runtime.getRuntime();
        if (runtime.totalMemory() < runtime.maxMemory() / 4) {
            return new ByteUsage(runtime.totalMemory() - runtime.freeMemory(), limit(runtime.maxMemory()));
        }
        var withGarbage = OldGeneration.usage();
        if (!withGarbage.nearlyFull()) {
            return withGarbage;
        }
        var known = last;
        boolean outdated = System.nanoTime() - known.validUntil() > 0
                || withGarbage.used() - known.bytes() > withGarbage.limit() / 100 * GROWTH_PERCENT;
        if (outdated && collecting.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("heap-measurement").start(this::collect);
        }
        return new ByteUsage(Math.min(known.bytes(), withGarbage.used()), withGarbage.limit());
    }

    private void collect() {
        long begin = System.nanoTime();
        ManagementFactory.getMemoryMXBean().gc();
        long end = System.nanoTime();
        var live = OldGeneration.usage();
        last = new Collected(live.used(),
                end + (live.full() ? PAUSES_WHEN_FULL : PAUSES_BETWEEN_COLLECTIONS) * (end - begin));
        collecting.set(false);
    }
}
