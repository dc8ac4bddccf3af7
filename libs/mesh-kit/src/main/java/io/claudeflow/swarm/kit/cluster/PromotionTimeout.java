package io.claudeflow.swarm.kit.cluster;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.partition.impl.MigrationManagerImpl;
import java.time.Duration;

/**
 * Works around a fault of Hazelcast 5.5. When a member is lost, its partitions' backups are promoted. If that takes longer than the timeout
 * of heartbeats, PromotionCommitOperation is dropped between two of its stages and keeps its permit; the master retries for ever, and no
 * partition gets a backup again. A busy node or a large index exceeds the memory's 5 s, and no setting separates the two timeouts.
 */
public final class PromotionTimeout {

    private PromotionTimeout() {}

    /**
     * Call for each member when it has started, because any of them may become the master.
     *
     * @param longest more than any promotion takes; a migration whose commit is lost waits as long before it sends another
     */
    public static void extend(HazelcastInstance member, Duration longest) {
        try {
            var timeout = MigrationManagerImpl.class.getDeclaredField("memberHeartbeatTimeoutMillis");
            timeout.setAccessible(true);
            timeout.setLong(((HazelcastInstanceProxy) member).getOriginal().node.partitionService.getMigrationManager(),
                    longest.toMillis());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Hazelcast times its promotions in another way", e);
        }
    }
}
