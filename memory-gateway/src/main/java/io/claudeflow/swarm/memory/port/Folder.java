package io.claudeflow.swarm.memory.port;

import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * A bucket on a volume that all gateways share. A name begins with its owner and a slash. A write is atomic and durable, and fails with
 * DiskFull if the disk has no room for it.
 */
public interface Folder extends Bucket {
    /** The bytes of the folder's files, and the free and the total bytes of its disk. */
    record Usage(long usedBytes, long diskFreeBytes, long diskBytes) {}

    Future<Usage> usage();

    Future<List<String>> owners();

    /** Deletes the files of an owner that were written before that time, except for those with these names. */
    Future<Void> retain(String owner, Set<String> names, Instant before);
}
