package io.claudeflow.swarm.cli.process;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps the heap of a long command near what it needs. The serial collector frees old objects only when the heap has reached its maximum, so the
 * garbage of a large table would make any process grow to 1 GiB.
 */
public final class HeapTrimmer {
    private static final Duration PERIOD = Duration.ofMillis(500);
    private static final long MIN_GARBAGE_BYTES = 128L << 20;
    /** The collections take at most one of this many seconds. */
    private static final int PAUSE_SHARE = 20;

    private HeapTrimmer() {}

    /** @param floor a heap that uses fewer bytes is left alone */
    public static void start(long floor) {
        Thread.ofPlatform().daemon().name("heap-trimmer").start(() -> watch(floor));
    }

    private static void watch(long floor) {
        long live = 0;
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(PERIOD.toNanos());
            if (used() > Math.max(floor, live + Math.max(MIN_GARBAGE_BYTES, live / 2))) {
                long begin = System.nanoTime();
                System.gc();
                live = used();
                LockSupport.parkNanos(PAUSE_SHARE * (System.nanoTime() - begin));
            }
        }
    }

    private static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
