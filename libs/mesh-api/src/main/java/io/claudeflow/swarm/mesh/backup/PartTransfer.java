package io.claudeflow.swarm.mesh.backup;

import org.jspecify.annotations.Nullable;

/** Requests of the backup pod to the service that has a {@link BackupPart}. Only that service knows what the bytes of a page mean. */
@SuppressWarnings("ArrayRecordComponent") // Pages are never compared.
public sealed interface PartTransfer {
    /** The usual size of a page. */
    int PAGE_BYTES = 512 << 10;

    /**
     * Reads a page. Answer: the page.
     *
     * @param cursor from the previous page; empty: the first one
     */
    record Export(String cursor) implements PartTransfer {}

    /**
     * Writes a page, unless the service has its content already. Pages come in their order; a restore that was interrupted begins with
     * the first one again. Answer: {@link Page#NONE}, or for SwarmTasks a page that says what became of them.
     *
     * @param offset the number of bytes in the earlier pages
     * @param origin {@code namespace/name} of the swarm that has made the backup; null: unknown
     * @param ended  whether it was that swarm's final backup; otherwise the swarm may still be running
     */
    record Import(long offset, byte[] bytes, boolean last, @Nullable String origin,
            boolean ended) implements PartTransfer {}

    /**
     * @param items how many tasks, entries or models it adds to the count of its part
     * @param next  the cursor of the next page; null: this is the last one
     * @param incidental how many of the items a swarm may get just by taking over the SwarmTasks that were there before it
     */
    record Page(byte[] bytes, long items, @Nullable String next, long incidental) {
        public static final Page NONE = new Page(new byte[0], 0, null);

        /** A page without incidental items. */
        public Page(byte[] bytes, long items, @Nullable String next) {
            this(bytes, items, next, 0);
        }
    }

    /** A request and the SwarmCluster that it is meant for. */
    record Request(String clusterUid, PartTransfer transfer) {}
}
