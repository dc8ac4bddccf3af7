package io.claudeflow.swarm.kit.cluster;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.partition.impl.MigrationManagerImpl;
import java.time.Duration;

/**
 * Works around a fault of Hazelcast 5.5. When a member is lost, its partitions' backups are promoted. If that takes longer than the timeout
 * of heartbeats, PromotionCommitOperation is dropped between two of its stages and keeps its permit; the master retries for ever, and no
 * partition gets a backup again. A busy node or a large index exceeds our 5 s, and no setting separates the two timeouts.
 */
public final class PromotionTimeout {
    /** A promotion to a member that is lost ends with its removal, however long this is. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private PromotionTimeout() {}

    /** Call for each member when it has started, because any of them may become the master. */
    public static void extend(HazelcastInstance member) {
        try {
            var timeout = MigrationManagerImpl.class.getDeclaredField("memberHeartbeatTimeoutMillis");
            timeout.setAccessible(true);
            timeout.setLong(((HazelcastInstanceProxy) member).getOriginal().node.partitionService.getMigrationManager(),
                    TIMEOUT.toMillis());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Hazelcast times its promotions in another way", e);
        }
    }
}
