package io.claudeflow.swarm.memory.adapter.hazelcast.member;

import com.hazelcast.config.Config;
import com.hazelcast.config.IndexConfig;
import com.hazelcast.config.IndexType;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.RingbufferConfig;
import com.hazelcast.config.SplitBrainProtectionConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionOn;
import io.claudeflow.swarm.kit.cluster.MemberSettings;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.Grid;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.MemberStatus;
import java.time.Duration;

/** The Hazelcast configuration of a member of the shared memory. */
final class GridConfig {
    /** Hazelcast's default. The search for expired entries covers all partitions at once. */
    private static final String PARTITIONS = "271";
    private static final int CHANGES = 10_000;
    private static final String MAJORITY = "majority";
    /** The entries of a frozen member cannot be written until it is removed, so that must not take long. */
    private static final Duration SILENCE = Duration.ofSeconds(5);

    private GridConfig() {}

    static Config of(MemberConfig member, MemberStatus standing) {
        var config = MemberSettings.at(Grid.name(member.password()), member.host(), member.port(), SILENCE);
        // The details would include the cluster's name, which is confidential.
        config.setProperty("hazelcast.logging.details.enabled", "false");
        config.setSerializationConfig(Grid.serialization(standing));
        sides(config, member);
        var join = config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true);
        member.members().forEach(join::addMember);
        acknowledgement(config);
        expiry(config);
        structures(config, member);
        return config;
    }

    /**
     * Split-brain handling. A new member is a lite member without data until {@link VisibleMembers} admits it, and members without a
     * majority reject reads and writes. Hazelcast's own merge is disabled: it chooses the surviving side by size and address, and would add
     * deleted entries of the other side again.
     */
    private static void sides(Config config, MemberConfig member) {
        config.setLiteMember(true);
        config.setProperty("hazelcast.merge.first.run.delay.seconds", String.valueOf(Integer.MAX_VALUE));
        config.addSplitBrainProtectionConfig(new SplitBrainProtectionConfig(MAJORITY, true, member.majority())
                .setProtectOn(SplitBrainProtectionOn.READ_WRITE));
    }

    /** Whether a member sees a majority of data members; updated shortly after a change. */
    static boolean hasMajority(HazelcastInstance member) {
        return member.getSplitBrainProtectionService().getSplitBrainProtection(MAJORITY).hasMinimumSize();
    }

    /** A write fails when a backup is missing after three seconds; by default it would succeed. */
    private static void acknowledgement(Config config) {
        config.setProperty("hazelcast.operation.fail.on.indeterminate.state", "true");
        config.setProperty("hazelcast.operation.backup.timeout.millis", "3000");
    }

    /** Searches all entries for expired ones every second; by default that may take minutes. */
    private static void expiry(Config config) {
        config.setProperty("hazelcast.partition.count", PARTITIONS);
        config.setProperty("hazelcast.internal.map.expiration.task.period.seconds", "1");
        config.setProperty("hazelcast.internal.map.expiration.cleanup.percentage", "100");
        config.setProperty("hazelcast.internal.map.expiration.cleanup.operation.count", PARTITIONS);
    }

    private static void structures(Config config, MemberConfig member) {
        var entries = new MapConfig(Grid.ENTRIES).setBackupCount(member.backups())
                .setSplitBrainProtectionName(MAJORITY)
                .addIndexConfig(new IndexConfig(IndexType.SORTED, "__key"));
        var names = new MapConfig(Grid.NAMES).setBackupCount(member.backups())
                .setSplitBrainProtectionName(MAJORITY);
        // Without split-brain protection, because members without a majority have to read it too.
        var rounds = new MapConfig(Grid.ROUNDS).setBackupCount(member.backups());
        var changes = new RingbufferConfig(Grid.CHANGES + "*").setCapacity(CHANGES)
                .setBackupCount(Math.min(1, member.backups()))
                .setSplitBrainProtectionName(MAJORITY);
        config.addMapConfig(entries).addMapConfig(names).addMapConfig(rounds).addRingBufferConfig(changes);
    }
}
