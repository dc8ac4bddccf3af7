package io.claudeflow.swarm.agent.executor.shell;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the folders of an agent's items for the next items of their tasks, and deletes each folder that has waited for some seconds. A task has at most one
 * folder for each of its items that have run at the same time. Any thread.
 */
final class SpareFolders {
    private static final Duration MAX_IDLE = Duration.ofSeconds(5);

    /** The newest one comes first. */
    private final Deque<Spare> spares = new ArrayDeque<>();
    private boolean sweeping;

    /** @param expiry as {@link System#nanoTime} */
    private record Spare(ItemFolder folder, long expiry) {}

    /** Null: there is none. */
    synchronized @Nullable ItemFolder take(ItemFolder.Key key) {
        for (var all = spares.iterator(); all.hasNext();) {
            var folder = all.next().folder();
            if (folder.key().equals(key)) {
                all.remove();
                return folder;
            }
        }
        return null;
    }

    synchronized void keep(ItemFolder folder) {
        spares.addFirst(new Spare(folder, System.nanoTime() + MAX_IDLE.toNanos()));
        if (!sweeping) {
            sweeping = true;
            // Deleting thousands of files would block the carrier of a virtual thread.
            Thread.ofPlatform().daemon().name("spare-folders").start(this::sweep);
        }
    }

    private void sweep() {
        for (var folder = awaitExpired(); folder != null; folder = awaitExpired()) {
            try {
                folder.remove();
            } catch (IOException e) {
                // The next start of the agent removes it.
            }
        }
    }

    /** Null: no folder is left, and the next one starts a new thread. */
    private synchronized @Nullable ItemFolder awaitExpired() {
        try {
            while (!spares.isEmpty()) {
                long left = spares.getLast().expiry() - System.nanoTime();
                if (left <= 0) {
                    return spares.removeLast().folder();
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        sweeping = false;
        return null;
    }
}
