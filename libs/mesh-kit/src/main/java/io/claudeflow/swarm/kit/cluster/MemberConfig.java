package io.claudeflow.swarm.kit.cluster;

import com.hazelcast.config.Config;
import com.hazelcast.config.DiscoveryStrategyConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MultiMapConfig;
import com.hazelcast.kubernetes.HazelcastKubernetesDiscoveryStrategyFactory;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;

/** The Hazelcast configuration of a member of the mesh. */
final class MemberConfig {
    /**
     * How long a member may be silent before the others give it up. On a busy node a healthy pod is silent for many seconds, and removing
     * it only adds work. A killed member is noticed by its connections, an unreachable one by {@link SilentMembers}, and every request has its own deadline.
     */
    static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(60);
    /** A member refuses an operation that has waited so long for a thread. */
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(15);
    /** The name of the multimap in which vertx-hazelcast keeps the consumers of each address. */
    static final String CONSUMERS = "__vertx.subs";
    /** The name of the map in which it keeps the address and port of each member's bus. */
    static final String PORTS = "__vertx.nodeInfo";
    /** The attribute of a member that has its id on the bus. */
    static final String NODE_ID = "__vertx.nodeId";

    /**
     * Must be the same on every member of a mesh. Hazelcast's default of 271 is for data grids; here the partitions only hold
     * registrations.
     */
    private static final int PARTITIONS = 31;

    private MemberConfig() {}

    static Config of(ClusterConfig cluster) {
        var config = MemberSettings.at(cluster.mesh(), cluster.address(), cluster.memberPort(), HEARTBEAT_TIMEOUT);
        // vertx-hazelcast needs this attribute on a member that it has not started itself. Closing Vert.x ends the member.
        config.getMemberAttributeConfig().setAttribute(NODE_ID, UUID.randomUUID().toString());
        config.setProperty("hazelcast.shutdownhook.enabled", "false");
        // The kernel accepts connections for a process however slow that is. If a member's connection has closed and four new ones time
        // out, its pod is gone, and it is removed without the wait for heartbeats.
        config.setProperty("hazelcast.socket.connect.timeout.seconds", "2");
        // Each member sends heartbeats to all others, so they should be rare.
        config.setProperty("hazelcast.heartbeat.interval.seconds", "3");
        // Hazelcast replicates its counters (CRDTs) every second by default, but the mesh has none.
        config.getCRDTReplicationConfig().setReplicationPeriodMillis(Integer.MAX_VALUE);

        config.setProperty("hazelcast.partition.count", String.valueOf(PARTITIONS));
        // No service starts before its consumers are registered, so a lost packet must not hold a partition for long.
        config.setProperty("hazelcast.partition.migration.timeout", "5");
        config.setProperty("hazelcast.operation.call.timeout.millis", String.valueOf(CALL_TIMEOUT.toMillis()));
        // A member gets partitions while it is still starting. With the default of ten at once, many migrations time out on a busy node.
        config.setProperty("hazelcast.partition.max.parallel.migrations", "1");
        var join = config.getNetworkConfig().getJoin();
        switch (cluster.seeds()) {
            case ClusterConfig.Seeds.Members members -> {
                join.getTcpIpConfig().setEnabled(true);
                members.addresses().forEach(join.getTcpIpConfig()::addMember);
            }
            case ClusterConfig.Seeds.Service service -> service(config, join, service.name(), cluster.memberPort());
        }
        registrations(config);
        return config;
    }

    /**
     * Uses Hazelcast's own lookup of a service's addresses. It calls InetAddress, so it also finds names in the local kubelet's hosts file.
     * A member whose lookup times out finds nobody and starts a mesh of its own, so the lookup gets much time.
     */
    private static void service(Config config, JoinConfig join, String name, int port) {
        config.setProperty("hazelcast.discovery.enabled", "true");
        join.getDiscoveryConfig()
                .addDiscoveryStrategyConfig(new DiscoveryStrategyConfig(
                        new HazelcastKubernetesDiscoveryStrategyFactory(),
                        Map.of("service-dns", name, "service-port", String.valueOf(port), "service-dns-timeout",
                                String.valueOf(HEARTBEAT_TIMEOUT.toSeconds()))));
    }

    /** The two data structures in which vertx-hazelcast keeps the consumers of the event bus. */
    private static void registrations(Config config) {
        config.addMultiMapConfig(new MultiMapConfig(CONSUMERS).setBackupCount(1)
                .setValueCollectionType(MultiMapConfig.ValueCollectionType.SET));
        config.addMapConfig(new MapConfig(PORTS).setBackupCount(1));
    }
}
